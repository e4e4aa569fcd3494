// std::make_unique for an object that is only ever owned through its base class.
#pragma once

#include <memory>
#include <utility>

namespace ordain::detail {

// For templates with many instantiations: a std::unique_ptr of each derived class is slow to
// compile.
template <class Base, class Derived, class... Arguments>
std::unique_ptr<Base> make_as(Arguments&&... arguments) {
  return std::unique_ptr<Base>(new Derived(std::forward<Arguments>(arguments)...));
}

}  // namespace ordain::detail
