#include "tools/files/changed_command.h"

#include <algorithm>

#include "sim/base/text.h"
#include "tools/files/typed_command.h"

namespace ordain {
namespace {

std::vector<std::string>& remembered_words() {
  static std::vector<std::string> words;
  return words;
}

}  // namespace

void remember_command(std::vector<std::string> words) { remembered_words() = std::move(words); }

std::string changed_command(const std::string& purpose, const CommandChange& change) {
  const std::vector<std::string>& words = remembered_words();
  if (words.empty()) return "";
  std::vector<std::string> out;
  for (size_t i = 0; i < words.size(); ++i) {
    const std::string& word = words[i];
    const std::string name = word.substr(0, word.find('='));
    const bool is_split = name == word && i + 1 < words.size();
    const std::string value = is_split ? words[i + 1] : word.substr(word.find('=') + 1);
    const auto is_this = [&](const CommandChange::Option& option) {
      return option.name == name && (option.value.empty() || option.value == value);
    };
    if (name == "--env") {
      out.push_back(env_option(value));
    } else if (name == "--arg") {  // its value may look like an option
      out.push_back("--arg " + shell_quoted(value));
    } else if (std::none_of(change.dropped.begin(), change.dropped.end(), is_this)) {
      if (word != "--") out.push_back(shell_quoted(word));
      continue;
    }
    if (is_split) ++i;
  }
  for (const std::string& word : change.added) out.push_back(shell_quoted(word));
  return kCommandLine + purpose + ": " + command_of("") + join(out, " ");
}

}  // namespace ordain
