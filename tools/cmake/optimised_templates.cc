// Optimised copies of the templates that the quick build's unoptimised layers call most; see
// optimisation.cmake. In C++20, libstdc++ leaves even std::string to each translation unit.
#include <string>
#include <string_view>
#include <vector>

#ifdef __GLIBCXX__
// NOLINTBEGIN(cert-dcl58-cpp): libstdc++ supports explicit instantiation
template class std::basic_string<char>;
template class std::basic_string_view<char>;
template class std::vector<std::string>;
// NOLINTEND(cert-dcl58-cpp)
#endif
