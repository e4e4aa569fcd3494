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

}  // namespace ordain
