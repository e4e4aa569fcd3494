#include "protocols/mapreduce/job/made_up.h"

#include "protocols/mapreduce/job/remembered.h"
#include "sim/base/rng.h"

namespace ordain::mapreduce {
namespace {

// "ba", "be", ..., "zu", "baba", ...
void append_word(uint64_t number, std::string& to) {
  constexpr std::string_view kConsonants = "bdfghklmnprstvwz", kVowels = "aeiou";
  constexpr uint64_t kSyllables = kConsonants.size() * kVowels.size();
  for (++number; number > 0; number = (number - 1) / kSyllables) {
    const uint64_t syllable = (number - 1) % kSyllables;
    to.push_back(kConsonants[syllable / kVowels.size()]);
    to.push_back(kVowels[syllable % kVowels.size()]);
  }
}

std::vector<InputFile> generate_files(const MadeUp& wanted) {
  std::vector<InputFile> out;
  for (uint32_t file = 0; file < wanted.files; ++file) {
    std::string text;
    for (uint32_t line = file; line < wanted.lines; line += wanted.files) {
      const uint64_t words = 1 + below(draw(line, 0), 8);
      for (uint64_t word = 1; word <= words; ++word) {
        // Low numbers come more often.
        append_word(below(draw(line, 2 * word), below(draw(line, 2 * word + 1), wanted.words) + 1),
                    text);
        text.push_back(word == words ? '\n' : ' ');
      }
    }
    out.push_back({{"made_up_" + std::to_string(file + 1), file}, Bytes(std::move(text))});
  }
  return out;
}

}  // namespace

std::vector<InputFile> make_up(const MadeUp& wanted) {
  const auto generate = [&] { return generate_files(wanted); };
  return wanted.is_short() ? *remembered(wanted, generate) : generate();
}

}  // namespace ordain::mapreduce
