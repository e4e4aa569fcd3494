#include "sim/platform/shared_library.h"

#include <dlfcn.h>

namespace ordain::platform {
namespace {

std::string loader_error() {
  const char* text = dlerror();
  return text != nullptr ? text : "the dynamic loader has failed";
}

}  // namespace

SharedLibrary::SharedLibrary(const char* file) : handle_(dlopen(file, RTLD_NOW | RTLD_LOCAL)) {
  if (handle_ == nullptr) error_ = loader_error();
}

void* SharedLibrary::find(const char* name) {
  if (!error_.empty()) return nullptr;
  void* symbol = dlsym(handle_, name);
  if (symbol == nullptr) error_ = loader_error();
  return symbol;
}

}  // namespace ordain::platform
