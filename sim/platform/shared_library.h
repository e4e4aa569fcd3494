// A shared library that is loaded at run time, so that the program also starts without it.
#pragma once

#include <string>

namespace ordain::platform {

// The library stays loaded until the process ends.
class SharedLibrary {
 public:
  explicit SharedLibrary(const char* file);  // such as "libraft.so.2"

  // Sets `function` to the library's function of this name, or to null.
  template <class Function>
  void bind(Function*& function, const char* name) {
    function = reinterpret_cast<Function*>(find(name));
  }
  // Returns the first error of loading or binding, or "".
  const std::string& error() const { return error_; }

 private:
  void* find(const char* name);

  void* handle_;
  std::string error_;
};

}  // namespace ordain::platform
