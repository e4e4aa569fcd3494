// Replaces this folder's other files in a build that cannot decode programs.
#include "tools/programs/runner/code/sites.h"

namespace ordain::runner {

std::string why_no_code_sites() {
#if defined(__x86_64__)
  return "Ordain was built without Zydis 4 and libdw; install libzydis-dev and libdw-dev, and "
         "build it again";
#else
  return "Ordain decodes only x86-64 programs";
#endif
}

std::shared_ptr<const CodeSites> code_sites(const std::string& /*path*/) {
  return std::make_shared<CodeSites>();
}

CodePlace code_place(const std::string& /*path*/, uint64_t /*offset*/) { return {}; }

std::optional<uint64_t> code_symbol(const std::string& /*path*/, const std::string& /*symbol*/) {
  return std::nullopt;
}

}  // namespace ordain::runner
