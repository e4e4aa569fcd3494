// Decides where the standard output and error of the user's handlers go. Ordain repeats a run to
// verify, shrink and describe it, so a handler's printf() would otherwise appear many times.
#pragma once

#include <cstdio>

namespace ordain::platform {

// From now on, the standard output and error are discarded, apart from own_stream() and a
// sanitizer's report. With `reserves_stdout`, a run that is shown prints only to the standard
// error.
void manage_handler_output(bool reserves_stdout);
// Ends that. A forked process only forgets it, since it redirects the streams itself.
void restore_handler_output();
void forget_handler_output();

// Shows what is printed in the next outermost RunAheadScope, unless a dead child has shown that
// run.
void show_next_run();
// These two are for that scope.
void begin_shown_run();
void end_shown_run();

// Returns the stream through which Ordain itself writes to stdout or stderr.
std::FILE* own_stream(std::FILE* standard);

}  // namespace ordain::platform
