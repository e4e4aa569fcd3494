// What the program's pages share: one self-contained file that opens from disk, in the explorer's
// colours and type, light or dark.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace ordain::report {

// Escapes text for the content and attributes of HTML and XML. Control characters and invalid
// bytes become visible symbols.
std::string html(std::string_view text);

// The whole page around `body`, the content of <main>.
std::string html_page(std::string_view title, const std::string& body);

// The colour of the n-th thing that a page tells apart, as a CSS value; six, then again. 0 is none.
std::string hue(uint32_t n);

// An entry of a legend: a box in this style, and what it stands for.
std::string legend_box(std::string_view style, std::string_view words);

}  // namespace ordain::report
