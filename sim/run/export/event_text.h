// One log line for an event, for formats that show its node separately: "send RequestVote to n2:
// term=1 last_index=0". Faults use the words of their sentences (event_sentence.h).
#pragma once

#include <string>
#include <string_view>

#include "sim/core/trace.h"
#include "sim/run/export/names.h"

namespace ordain {

// What happened, without its time and place. One line, whatever strings a payload holds.
std::string event_text(const TraceEvent& event, const Names& names);
// Its two parts: the event itself, and ` ("rack 2 fails")` if a fault with a name caused it.
std::string unnamed_event_text(const TraceEvent& event, const Names& names);
std::string fault_name_text(const TraceEvent& event);
// As event_text(), but with a message's or fact's fields as a story's conditions write them.
std::string matchable_event_text(const TraceEvent& event, const Names& names);

// What the event's message says, brief.
std::string payload_text(const TraceEvent& event, const Names& names, size_t limit = 160);
std::string operation_text(const OpEvent& op);  // "put k1 = 7"

std::string side_text(const TraceEvent& partition, const Names& names);  // "n1 n2", who is cut off
std::string node_list(const std::vector<NodeId>& nodes, const Names& names,
                      std::string_view separator = " ");  // "n1 n2"; shortened
// Describes a partition that has sides or two ends: "separates n1, n2 from n4".
std::string separation_text(const FaultNote& note, const Names& names);
std::string drop_cause_text(const TraceEvent& drop);  // "partition", "sender stopped"
bool is_wipe(const TraceEvent& event);

// Returns valid UTF-8 with a blank for each control character and line separator.
std::string single_line(std::string_view text);

// Rounds to three significant digits: "1.06s", "151ms".
std::string approximate_duration(Duration duration);
// Returns the size of a clock's drift, with two significant digits: "5.7%".
std::string drift_text(int64_t ppm);
std::string count(uint64_t n, std::string_view noun);  // "1 run", "2 runs"
std::string words(std::string_view snake_name);        // "torn_write": "torn write"

}  // namespace ordain
