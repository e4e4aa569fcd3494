// An output that cannot be written must not cost the verdict, so its error comes after the report.
#pragma once

#include <functional>
#include <vector>

#include "sim/base/error.h"

namespace ordain::cli {

class OutputErrors {
 public:
  void attempt(const std::function<void()>& write) {
    try {
      write();
    } catch (const InputError& error) {
      errors_.push_back(error);
    }
  }
  const std::vector<InputError>& all() const { return errors_; }
  void throw_first() const {
    if (!errors_.empty()) throw InputError(errors_.front());
  }

 private:
  std::vector<InputError> errors_;
};

}  // namespace ordain::cli
