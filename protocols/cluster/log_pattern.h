// A cluster file's pattern for a server's log lines. tools/programs/clusters compiles it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

namespace ordain::hosting {
struct DeclaredFact;
}  // namespace ordain::hosting

namespace ordain::cluster {

struct LineMatch {
  enum class Result : uint8_t { none, found, too_slow };
  Result result = Result::none;
  std::map<std::string, std::string> groups{};  // the named ones that took part
};

// Searches the line, and subtracts its work from `steps`. It gives up when they run out.
using LineSearch = std::function<LineMatch(const std::string& line, int64_t& steps)>;
inline constexpr int64_t kSearchSteps = 30'000'000;  // the most for one line
inline constexpr const char* kSlowPatternAdvice =
    "avoid nested repetitions such as (a+)+, and use .* only between distinctive words";

struct LogPattern {
  std::string text;  // with its placeholders, so that all servers share a fingerprint
  LineSearch search;
  const hosting::DeclaredFact* fact = nullptr;     // null: the line is forbidden
  std::map<std::string, std::string> constants{};  // the fields that no group gives
  bool sees_colours = false;                       // it spells out a colour code
  std::string expanded{};
};

}  // namespace ordain::cluster
