#include "tools/programs/grader/secret.h"

#include <algorithm>
#include <cstdlib>

#include "tools/files/read_file.h"
#include "tools/process/siphash.h"

namespace ordain::grader {

std::string read_course_secret(const std::string& file) {
  constexpr uint64_t kLongestSecret = 65'536;
  const char* variable = std::getenv(kSecretVariable);
  if (file.empty() && variable == nullptr) return "";
  std::string secret = file.empty() ? variable : read_file(file, kLongestSecret);
  while (secret.ends_with('\n') || secret.ends_with('\r')) secret.pop_back();
  if (!secret.empty()) return secret;
  throw InputError(file.empty() ? kSecretVariable : file,
                   Problem{"", "the course secret is empty", "", kMakeSecret});
}

SecretChoices::SecretChoices(const std::string& secret, const Lab& lab) : lab_(lab.name) {
  const std::string text = secret.empty() ? "the practice secret" : secret;
  key_low_ = siphash(0, 1, text);
  key_high_ = siphash(0, 2, text);
}

uint64_t SecretChoices::hash(const LabTest& test, const std::string& item) const {
  return siphash(key_low_, key_high_, to_json(std::vector{lab_, test.name, item}));
}

uint64_t SecretChoices::hidden_seed(const LabTest& test, uint64_t number) const {
  return hash(test, std::to_string(number));
}

std::vector<uint64_t> SecretChoices::hidden_seeds(const LabTest& test) const {
  std::vector<uint64_t> out(test.hidden_seeds);
  for (size_t i = 0; i < out.size(); ++i) out[i] = hidden_seed(test, i);
  return out;
}

std::vector<std::string> SecretChoices::mutants(const LabTest& test) const {
  const CatchTask& task = test.catches.value();
  std::vector<std::string> out = task.mutants;
  if (task.hidden == 0) return out;
  std::stable_sort(out.begin(), out.end(), [&](const std::string& a, const std::string& b) {
    return hash(test, a) < hash(test, b);
  });
  out.resize(task.hidden);
  return out;
}

}  // namespace ordain::grader
