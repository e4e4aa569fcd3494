// Old behaviours of a node's view of its project and of the host; see sim/base/quirks.h.
#pragma once

#include "sim/base/rule_versions.h"

// NOLINTBEGIN(readability-identifier-naming): the names are spelled like enumerators
namespace ordain::quirk {

// A value in .env has no escapes, and ends with its line unless that ends with a backslash. In a
// Procfile's line, `cd ..` leads to the root. The build gets no variables from .env.
inline constexpr Quirk dot_env_by_lines = ended_by("0.12");
// /var, /run and /data are the host's, and read-only.
inline constexpr Quirk read_only_data_folders = ended_by("0.12");
// A Procfile's server has crashed if it exits with 0, even after it has served a request.
inline constexpr Quirk finished_servers_crash = ended_by("0.12");
// A job without other servers and without "output" is a batch job, and no lone command.
inline constexpr Quirk lone_job_is_batch_job = ended_by("0.13");
// `go test` gets no test flags from GOFLAGS, and fails at the time limit whatever its -timeout is.
inline constexpr Quirk go_settings_unread = ended_by("0.14");
// A lone command inherits only PATH, and gets PYTHONUSERBASE if the caller has ~/.local/lib.
// `cargo test` gets no build, and the refusals of its locks are reported.
inline constexpr Quirk only_path_inherited = ended_by("0.15");
// `go test` stops at the first package that fails. The failing tests of Node.js's reporter `spec`,
// of pytest --tb=line and of --gtest_print_time=0 are missed, and some subtests count as tests.
inline constexpr Quirk some_failing_tests_missed = ended_by("0.15");

}  // namespace ordain::quirk
// NOLINTEND(readability-identifier-naming)
