#include "tools/programs/clusters/line_search.h"

#define BOOST_REGEX_STANDALONE
#include <algorithm>
#include <boost/iterator/iterator_adaptor.hpp>
#include <boost/regex.hpp>
#include <locale>
#include <set>

#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/run/export/event_text.h"
#include "tools/programs/clusters/pattern_syntax.h"

namespace ordain::clusters {
namespace {

using cluster::LineMatch;

// Counts the matcher's comparisons of positions. Boost's own limit is quadratic in a line's length,
// and does not cover a whole log.
class CountingCursor : public boost::iterator_adaptor<CountingCursor, const wchar_t*> {
 public:
  CountingCursor() : CountingCursor(nullptr, nullptr) {}
  CountingCursor(const wchar_t* at, int64_t* steps) : iterator_adaptor(at), steps_(steps) {}

  // Throws only once, because the matcher also compares positions while it unwinds.
  bool equal(const CountingCursor& other) const {
    if (steps_ != nullptr && --*steps_ == 0) throw std::runtime_error("out of steps");
    return base() == other.base();
  }

 private:
  int64_t* steps_ = nullptr;
};

// Returns null if the system lacks the locale, which has the classes and cases beyond ASCII.
const std::locale* unicode_locale() try {
  static const std::locale locale(std::locale::classic(), "C.UTF-8", std::locale::ctype);
  return &locale;
} catch (const std::runtime_error&) {
  return nullptr;
}

struct RegexSearch {
  // A byte that is not part of a character counts as one.
  Utf8Character next_character(std::string_view text) const {
    const auto byte = static_cast<unsigned char>(text[0]);
    if (byte < 0x80 || scanned.names_bytes) return {byte, 1};
    const Utf8Character found = first_character(text);
    return found.valid ? found : Utf8Character{byte, 1};
  }

  std::wstring decode(std::string_view text) const {
    std::wstring out;
    out.reserve(text.size());
    while (!text.empty()) {
      const Utf8Character next = next_character(text);
      out += static_cast<wchar_t>(next.code);
      text.remove_prefix(next.size);
    }
    return out;
  }

  size_t offset_of(std::string_view text, ptrdiff_t characters) const {
    size_t at = 0;
    for (; characters > 0; --characters) at += next_character(text.substr(at)).size;
    return at;
  }

  LineMatch operator()(const std::string& line, int64_t& steps) const {
    const std::wstring text = decode(line);
    boost::match_results<CountingCursor> found;
    try {
      const CountingCursor begin(text.data(), &steps), end(text.data() + text.size(), &steps);
      if (!boost::regex_search(begin, end, found, regex)) return {};
      LineMatch out{LineMatch::Result::found};
      for (const NamedGroup& group : scanned.groups) {
        const auto& part = found[decode(group.name)];
        if (!part.matched) continue;
        const size_t from = offset_of(line, part.first - begin);
        out.groups[group.name] = line.substr(from, offset_of(line, part.second - begin) - from);
      }
      return out;
    } catch (const std::runtime_error&) {
      return {LineMatch::Result::too_slow};
    }
  }

  ScannedPattern scanned;
  boost::wregex regex{};
};

RegexSearch compile_regex(const std::string& pattern) {
  RegexSearch out{scan_pattern(pattern)};
  const std::wstring text = out.decode(out.scanned.text);
  const bool folds_unicode =
      text.size() < out.scanned.text.size() && text.find(L"(?i") != text.npos;
  if (unicode_locale() == nullptr && (folds_unicode || out.scanned.has_properties)) {
    refuse_pattern("the pattern needs the locale C.UTF-8, which this system lacks",
                   "install the locale, or list the characters in [...]");
  }
  if (unicode_locale() != nullptr && !out.scanned.names_bytes) out.regex.imbue(*unicode_locale());
  try {
    out.regex.assign(text, boost::wregex::perl | boost::wregex::no_mod_m);
  } catch (const boost::regex_error& error) {
    const std::string why = error.what();
    const std::string place =
        " after " + count(static_cast<uint64_t>(error.position()), "character");
    refuse_pattern("the pattern is malformed" + (out.scanned.text == pattern ? place : "") + ": " +
                       why.substr(0, why.find(".  ")),
                   R"(write \\ before a literal ( ) [ ] { } . * + ? | ^ or $)");
  }
  return out;
}

// Most patterns that take exponential time do so on a short run of one character.
void try_samples(const RegexSearch& search, const std::string& pattern) {
  constexpr size_t kSampleBytes = 28;
  constexpr int64_t kSampleSteps = 2'000'000;
  int64_t steps = kSampleSteps;
  std::set<char> letters{'a', '1'};
  letters.insert(pattern.begin(), pattern.end());
  bool matches_all = search("", steps).result == LineMatch::Result::found;
  for (const char letter : letters) {
    const std::string line = std::string(kSampleBytes, letter) + '~';
    const LineMatch::Result result =
        steps > 0 ? search(line, steps).result : LineMatch::Result::too_slow;
    if (result == LineMatch::Result::too_slow) {
      refuse_pattern("the pattern is too slow, even for the line " + to_json(line),
                     cluster::kSlowPatternAdvice);
    }
    matches_all = matches_all && result == LineMatch::Result::found;
  }
  if (matches_all)
    refuse_pattern("the pattern matches every line",
                   R"(require some text; write a literal | as \\|)");
}

}  // namespace

// A variable may hold a version such as 1.2+dfsg, but also a part of the pattern.
std::string pattern_of_value(const std::string& value, std::string_view before) {
  constexpr size_t kLongestText = 200;  // so that both forms fit into a pattern
  if (value.size() > kLongestText) return value;
  std::string literal = literal_pattern(value);
  try {
    if (value.starts_with("(?") || scan_pattern(before).ends_in_literal) return value;
    if (value.find_first_of(R"(\^$|?*+()[]{})") == value.npos)
      return value;  // a dot matches itself
    compile_regex(value);
    return "(?:" + literal + '|' + value + ')';
  } catch (const InputError&) {
    // With an escape or an alternative it is meant as a pattern, whose error the caller reports.
    if (value.find_first_of("\\|") != value.npos) return value;
    return literal;
  }
}

bool mentions_control_codes(const std::string& pattern) {
  static const boost::wregex codes(LR"(\x1b|\r|\\(?:[er]|033|c\[|x\{?0*1[bB])|\\\[[\d;]+m)");
  int64_t steps = cluster::kSearchSteps;
  return RegexSearch{{}, codes}(pattern, steps).result == LineMatch::Result::found;
}

cluster::LineSearch compile_search(const std::string& pattern) {
  RegexSearch out = compile_regex(pattern);
  try_samples(out, pattern);
  return out;
}

}  // namespace ordain::clusters
