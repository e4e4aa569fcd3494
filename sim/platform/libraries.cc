#include "sim/platform/libraries.h"

#if defined(__linux__) && !defined(ORDAIN_POSIX_ONLY)
#include <link.h>
#endif

namespace ordain::platform {

std::vector<std::string> loaded_libraries() {
  std::vector<std::string> out;
#if defined(__linux__) && !defined(ORDAIN_POSIX_ONLY)
  const auto add = [](dl_phdr_info* object, size_t /*size*/, void* paths) {
    // The program itself has no name here, and the kernel's vDSO has no path.
    if (object->dlpi_name[0] == '/') {
      static_cast<std::vector<std::string>*>(paths)->emplace_back(object->dlpi_name);
    }
    return 0;
  };
  dl_iterate_phdr(add, &out);
#endif
  return out;
}

}  // namespace ordain::platform
