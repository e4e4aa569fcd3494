#include <ordain/check.h>

#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"

namespace ordain::api {

CheckRequest load_history(const std::string& path, CheckRequest options,
                          std::optional<check::Format> format) {
  constexpr uint64_t kLargestHistory = 16'000'000'000;
  const PathClaimScope claims;
  options.path = path;
  options.text = read_history_file(path, kLargestHistory);
  options.format = format ? *format : check::detect_format(path, options.text);
  return options;
}

}  // namespace ordain::api
