// The signature of an error message: the part that identifies the failure on any schedule and on
// any machine. It goes into the fingerprint of an exception.
#pragma once

#include <string>
#include <string_view>

namespace ordain {

// Whether the message comes from SIM_ASSERT.
bool is_failed_assertion(std::string_view message);

// Returns a failed assertion without its file and line. Of any other message it returns the words,
// without punctuation, plural endings, paths and words that contain a digit ("17", "n2", "0x1f").
std::string failure_signature(std::string_view message);

// Returns whether two texts of one Property::pending() differ only in their numbers: terms and
// counts of retries keep growing in a run that is stuck. The digests of such runs depend on this.
bool has_same_conditions(std::string first, std::string second);

}  // namespace ordain
