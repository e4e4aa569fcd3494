// Lets time pass in a loop that keeps asking the same questions, such as whether a file exists.
//
// A thread naps after every 100 repeated queries, at first for about as long as Linux needs for
// them. The naps grow while the loop lasts. A new query, a wait, a file change or a send ends the
// loop.
#pragma once

#include <string_view>

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// The subject tells a query from others with the same call. It must not depend on the host.
void note_query(Call& call, uint64_t subject = 0);
void note_query(Call& call, std::string_view subject);
void note_cpu_reading(Call& call);
// A thread that ignores the end of a stream only wastes a core on Linux. Its answer can never
// change, so after 100 such reads in a row, it naps after each one.
void note_socket_read(Call& call, uint64_t socket, bool is_end_of_stream);

// Parks a thread that rests at a new call, if a nap is due. Returns whether it did.
bool nap_in_query_loop(Machine& machine, Thread& thread);

}  // namespace ordain::runner
