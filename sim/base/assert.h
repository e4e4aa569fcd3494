// SIM_ASSERT: a broken invariant of Ordain itself (not of a simulated protocol), or of a node's
// code. It throws InternalError, which a run turns into a recorded violation with its seed, and
// main into exit status 3. Always on: a release build that goes on with a broken state proves
// nothing.
#pragma once

#include <cstdint>
#include <stdexcept>
#include <string>
#include <type_traits>

namespace ordain {

class InternalError : public std::logic_error {
 public:
  using std::logic_error::logic_error;
};

class AssertionError : public InternalError {
 public:
  using InternalError::InternalError;
};

[[noreturn, gnu::cold, gnu::noinline]] inline void assertion_failed(const char* expression,
                                                                    const char* file, int line) {
  throw AssertionError(std::string("assertion failed: ") + expression + " at " + file + ":" +
                       std::to_string(line));
}

namespace detail {

[[noreturn, gnu::cold, gnu::noinline]] inline void reject_narrowed(const char* rule) {
  throw std::out_of_range(rule);
}

// Converts a user's value, and throws with the text of `rule` if the result does not represent it.
template <class To, class From>
[[gnu::always_inline]] constexpr To narrow(From value, [[maybe_unused]] const char* rule) {
  const auto out = static_cast<To>(value);
  if constexpr (std::is_scalar_v<From> &&
                (sizeof(From) > sizeof(To) || std::is_floating_point_v<From>)) {
    if (static_cast<From>(out) != value) reject_narrowed(rule);
  }
  return out;
}

// Timers, picks, areas and mutants are stored in one byte each.
template <class Enum>
[[gnu::always_inline]] constexpr uint8_t enumerator_byte(Enum value) {
  return narrow<uint8_t>(value,
                         "a Timer, Pick, Area or Mutant must have a value from 0 to 255; let its "
                         "enumerators count from 0, and put a timer's number into its key");
}

// Converts a number to a word of a fact or of an encoding.
template <class Number>
[[gnu::always_inline]] constexpr uint64_t number_word(Number value) {
  using Word = std::conditional_t<std::is_signed_v<Number>, int64_t, uint64_t>;
  return static_cast<uint64_t>(
      narrow<Word>(value,
                   "a number in a state, message or fact must be an integer of at most 64 bits; "
                   "split it into two members"));
}

}  // namespace detail
}  // namespace ordain

#define SIM_ASSERT(expression)         \
  ((expression) ? static_cast<void>(0) \
                : ::ordain::assertion_failed(#expression, __FILE__, __LINE__))
