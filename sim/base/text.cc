#include "sim/base/text.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace ordain {
namespace {

struct Unit {
  std::string_view name;
  int64_t ns;
};

constexpr std::array<Unit, 4> kUnits{
    {{"s", 1'000'000'000}, {"ms", 1'000'000}, {"us", 1'000}, {"ns", 1}}};

}  // namespace

std::string format_duration(Duration d) {
  if (d.ns == 0) return "0s";
  const uint64_t magnitude =
      d.ns < 0 ? 0 - static_cast<uint64_t>(d.ns) : static_cast<uint64_t>(d.ns);
  std::string out = d.ns < 0 ? "-" : "";
  const auto unit = std::find_if(kUnits.begin(), kUnits.end(), [&](const Unit& u) {
    return magnitude >= static_cast<uint64_t>(u.ns);
  });
  const auto per = static_cast<uint64_t>(unit->ns);
  out += std::to_string(magnitude / per);
  if (const uint64_t rest = magnitude % per; rest != 0) {
    std::string fraction = std::to_string(per + rest).substr(1);
    fraction.erase(fraction.find_last_not_of('0') + 1);
    out += '.' + fraction;
  }
  return out + std::string(unit->name);
}

std::string format_seconds(int64_t ns, int width) {
  const int64_t ms = ns / 1'000'000;
  const int64_t rest = ms % 1000;
  std::string out = ms < 0 ? "-" : "";
  out += std::to_string(ms / 1000 * (ms < 0 ? -1 : 1)) + '.';
  out += std::to_string(1000 + (rest < 0 ? -rest : rest)).substr(1) + 's';
  if (static_cast<int>(out.size()) < width)
    out.insert(0, static_cast<size_t>(width) - out.size(), ' ');
  return out;
}

std::string format_ratio(Ratio r) {
  if (r.num == 0) return "0";
  if (r.num == r.den) return "1";
  for (uint64_t scale : {1ULL, 10ULL, 100ULL, 1000ULL, 10000ULL}) {
    const uint64_t scaled = static_cast<uint64_t>(r.num) * 100 * scale;
    if (scaled % r.den != 0) continue;
    const uint64_t percent = scaled / r.den;
    std::string out = std::to_string(percent / scale);
    if (percent % scale != 0) out += '.' + std::to_string(scale + percent % scale).substr(1);
    return out + '%';
  }
  return std::to_string(r.num) + '/' + std::to_string(r.den);
}

std::optional<uint64_t> parse_u64(std::string_view text) {
  int base = 10;
  if (text.size() > 2 && text[0] == '0' && (text[1] == 'x' || text[1] == 'X')) {
    base = 16;
    text.remove_prefix(2);
  }
  uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
  if (error != std::errc{} || end != text.data() + text.size() || text.empty()) return std::nullopt;
  return value;
}

std::string hex64(uint64_t value) {
  std::string out(16, '0');
  for (size_t i = 16; i-- > 0; value >>= 4) out[i] = "0123456789abcdef"[value & 15];
  return out;
}

std::string shortened(std::string text, size_t most) {
  if (text.size() <= most) return text;
  size_t end = most;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0) == 0x80) --end;
  text.resize(end);
  return text + "...";
}

std::string join(const std::vector<std::string>& parts, std::string_view separator) {
  std::string out;
  for (size_t i = 0; i < parts.size(); ++i) {
    if (i > 0) out += separator;
    out += parts[i];
  }
  return out;
}

namespace {

size_t edit_distance(std::string_view word, std::string_view other) {
  const size_t rows = word.size(), columns = other.size();
  std::vector<std::vector<size_t>> d(rows + 1, std::vector<size_t>(columns + 1));
  for (size_t i = 0; i <= rows; ++i) d[i][0] = i;
  for (size_t j = 0; j <= columns; ++j) d[0][j] = j;
  for (size_t i = 1; i <= rows; ++i) {
    for (size_t j = 1; j <= columns; ++j) {
      const size_t change = word[i - 1] == other[j - 1] ? 0 : 1;
      d[i][j] = std::min({d[i - 1][j] + 1, d[i][j - 1] + 1, d[i - 1][j - 1] + change});
      if (i > 1 && j > 1 && word[i - 1] == other[j - 2] && word[i - 2] == other[j - 1]) {
        d[i][j] = std::min(d[i][j], d[i - 2][j - 2] + 1);
      }
    }
  }
  return d[rows][columns];
}

// Two edits already make another word, such as "clocks" of "checks", unless both begin alike.
bool may_be_typo(std::string word, std::string meant) {
  for (std::string* text : {&word, &meant}) {
    for (char& c : *text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  const size_t distance = edit_distance(word, meant);
  const bool begins_alike = meant.starts_with(word.substr(0, word.size() < 8 ? 3 : 2));
  return distance <= (begins_alike ? 1 + (word.size() + 1) / 6 : 1) &&
         distance < std::max(word.size(), meant.size());
}

}  // namespace

std::optional<std::string> nearest(std::string_view word, const std::vector<std::string>& known) {
  // Bounded: a hostile 4 MB key must not cost a quadratic table.
  if (word.empty() || word.size() > 64) return std::nullopt;
  std::optional<std::string> best;
  size_t best_distance = SIZE_MAX;
  for (const std::string& candidate : known) {
    if (candidate.ends_with("." + std::string(word))) return candidate;  // "fig8" for "rf.fig8"
    if (!may_be_typo(std::string(word), candidate)) continue;
    const size_t distance = edit_distance(word, candidate);
    // Letters get lost more often than they change: "sed" is rather "seed" than "set".
    const bool as_near = distance == best_distance && best && candidate.size() > best->size();
    if (distance < best_distance || as_near) {
      best_distance = distance;
      best = candidate;
    }
  }
  return best;
}

std::string did_you_mean(std::string_view word, const std::vector<std::string>& known) {
  const std::optional<std::string> best = nearest(word, known);
  return best ? "did you mean \"" + *best + "\"?" : "";
}

}  // namespace ordain
