// The adapter of libraft 0.15. This header does not need the library's own.
#pragma once

#include <ordain/adapter.h>

namespace ordain::libraft {

// Loads the library at the first call. Returns the reason if this build or machine lacks it.
std::optional<Problem> missing();
// Throws InputError if it is missing.
std::unique_ptr<adapter::Instance> make_server(adapter::Env& env);

}  // namespace ordain::libraft
