#include "tools/explorer/subjects.h"

#include <algorithm>
#include <array>

namespace ordain::explorer {
namespace {

constexpr std::string_view kDecimalDigits = "0123456789";
constexpr std::string_view kWordCharacters =
    "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_.";

// Returns "" for a word that names nothing.
std::string_view noun_of(std::string_view word) {
  constexpr std::array<std::string_view, 11> kOthers{"and", "are",  "but", "for", "from", "has",
                                                     "not", "than", "the", "was", "with"};
  if (word == "entry" || word == "slot") return "index";
  const bool is_noun = word.size() > 2 && word.find_first_of(kDecimalDigits) == word.npos &&
                       std::find(kOthers.begin(), kOthers.end(), word) == kOthers.end();
  return is_noun ? word : "";
}

}  // namespace

std::vector<std::string> subjects_of(std::string_view sentence) {
  std::vector<std::string> out;
  const auto add = [&](std::string subject) {
    if (std::find(out.begin(), out.end(), subject) == out.end()) out.push_back(std::move(subject));
  };
  std::string_view noun;
  for (size_t at = 0; (at = sentence.find_first_of(kWordCharacters, at)) != sentence.npos;) {
    std::string_view word =
        sentence.substr(at, sentence.find_first_not_of(kWordCharacters, at) - at);
    at += word.size();
    while (word.ends_with('.')) word.remove_suffix(1);
    const size_t digit = word.find_first_of(kDecimalDigits);
    if (digit == 0) {
      if (!noun.empty()) add(std::string(noun) + " " + std::string(word));
      add("#" + std::string(word));
    } else if (digit != word.npos) {
      add(std::string(word));
    }
    noun = noun == "log" && word == "index" ? "log index" : noun_of(word);  // the log's end
  }
  return out;
}

}  // namespace ordain::explorer
