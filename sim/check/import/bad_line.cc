#include "sim/check/import/bad_line.h"

#include "sim/base/error.h"

namespace ordain::check {

void bad_line(const std::string& source, uint32_t line, std::string message, std::string allowed,
              std::string suggestion) {
  throw InputError(
      source, problem_at_line(line, std::move(message), std::move(allowed), std::move(suggestion)));
}

}  // namespace ordain::check
