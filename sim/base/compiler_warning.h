// Compiler warnings about mistakes in a protocol that are valid C++, such as a hook that is never
// called. C++ has no static warning, so each one is the use of a deprecated function:
//
//   ORDAIN_DEFINE_WARNING(TooLarge, "this type is too large");
//   if constexpr (sizeof(T) > 64) detail::warn<TooLarge, T>();
//
// -Werror makes them errors only with ORDAIN_STRICT_WARNINGS; ORDAIN_NO_WARNINGS turns them off.
#pragma once

#define ORDAIN_DEFINE_WARNING(Name, text)                         \
  struct Name {                                                   \
    template <class... Types>                                     \
    [[deprecated("Ordain: " text)]] static constexpr void in() {} \
  }

// Compilers drop warnings from system headers, which the installed headers are. A line marker
// without flags makes the rest of this file user code. The first pragma keeps -Wpedantic from
// objecting to the marker, whose number is that of the next line.
// clang-format off
#pragma GCC system_header
# 22 __FILE__
// clang-format on
#pragma GCC diagnostic push
#ifndef ORDAIN_STRICT_WARNINGS
#pragma GCC diagnostic warning "-Wdeprecated-declarations"
#endif

namespace ordain::detail {

// Makes the compiler print the warning's text and name the types.
template <class Warning, class... Types>
constexpr void warn() {
#ifndef ORDAIN_NO_WARNINGS
  Warning::template in<Types...>();
#endif
}

}  // namespace ordain::detail

#pragma GCC diagnostic pop
