#include "tools/explorer/exact_numbers.h"

#include <string_view>

#include "sim/base/strings.h"

namespace ordain::explorer {
namespace {

constexpr std::string_view kLargest = "9007199254740992";

bool is_digit(char c) { return c >= '0' && c <= '9'; }

bool is_big(std::string_view digits) {
  return digits.size() > kLargest.size() || (digits.size() == kLargest.size() && digits > kLargest);
}

}  // namespace

void spell_out_big_numbers(std::string& json) {
  std::string out;
  size_t copied = 0;
  for (size_t at = 0; at < json.size();) {
    if (json[at] == '"') {
      at = closing_quote(json, at) + 1;
      continue;
    }
    if (!is_digit(json[at])) {
      ++at;
      continue;
    }
    const size_t first = at;
    while (at < json.size() && is_digit(json[at])) ++at;
    if (!is_big(std::string_view(json).substr(first, at - first))) continue;
    const size_t begin = json[first - 1] == '-' ? first - 1 : first;
    out.append(json, copied, begin - copied).append(1, '"').append(json, begin, at - begin);
    out += '"';
    copied = at;
  }
  if (copied == 0) return;
  out.append(json, copied);
  json = std::move(out);
}

}  // namespace ordain::explorer
