// The course secret, from which hidden seeds and hidden mutants derive through a keyed hash.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/programs/grader/lab/lab.h"

namespace ordain::grader {

inline constexpr const char* kSecretVariable = "ORDAIN_COURSE_SECRET";
inline constexpr const char* kMakeSecret =
    "make one with `(umask 077; head -c 24 /dev/urandom | base64 >secret.txt)`";

// Returns the contents of the file, or without one those of kSecretVariable, without final line
// ends. Returns "" if there is neither. Throws InputError if the secret is empty.
std::string read_course_secret(const std::string& file);

class SecretChoices {
 public:
  // An empty secret selects the public practice secret.
  SecretChoices(const std::string& secret, const Lab& lab);

  uint64_t hidden_seed(const LabTest& test, uint64_t number) const;
  std::vector<uint64_t> hidden_seeds(const LabTest& test) const;
  // Returns the mutants that count in a `catch` test.
  std::vector<std::string> mutants(const LabTest& test) const;

 private:
  uint64_t hash(const LabTest& test, const std::string& item) const;

  uint64_t key_low_ = 0, key_high_ = 0;
  std::string lab_;
};

}  // namespace ordain::grader
