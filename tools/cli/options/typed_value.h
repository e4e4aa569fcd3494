// The value of an option. A malformed one is stored as its error, which is thrown when the value
// is used: a script may pass an option that its command ignores.
#pragma once

#include <optional>
#include <string>

#include "sim/base/error.h"

namespace ordain::cli {

template <class T>
struct Typed {
  std::string text{};
  T value{};
  std::optional<InputError> error{};

  // An empty word, as of an unset variable, counts as no option.
  explicit operator bool() const { return !text.empty(); }
  void require_valid() const {
    if (error) throw InputError(*error);
  }
  const T& operator*() const {
    require_valid();
    return value;
  }
  T value_or(const T& otherwise) const { return *this ? **this : otherwise; }
};

}  // namespace ordain::cli
