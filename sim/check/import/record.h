// The events of a recorded history as a file holds them, and how they become operations. Every
// format is read into a Record; what a record leaves open is settled here, once for all.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "sim/check/history.h"

namespace ordain::check {

struct Event {
  enum class Type : uint8_t { Invoke, Ok, Fail, Info };
  static constexpr uint32_t kUnnamed = UINT32_MAX;
  static constexpr uint32_t kNoLabel = UINT32_MAX;

  Type type = Type::Invoke;
  // Knossos leaves out what a read observed: a nil then says nothing.
  bool nil_is_unrecorded = false;
  uint32_t line = 0;
  uint32_t name = kUnnamed;  // of a client without a number, see Record::names
  int64_t process = 0;
  std::string f;
  Value key;
  Value value;
  int64_t index = Operation::kNoTime;
  int64_t time = Operation::kNoTime;
  uint32_t group = kNoLabel;    // index into Record::labels
  uint32_t initial = kNoLabel;  // index into Record::labels
  bool is_final = false;
  bool exact = false;         // a nil was observed, whatever the reading says
  uint32_t error = kNoLabel;  // index into Record::labels; only with Record::test
  bool is_probe = false;
  uint32_t response = kNoLabel;  // index into Record::labels
};

struct Record {
  std::string source;
  std::deque<Event> events;                            // of clients alone, in the order of the file
  std::map<std::string, uint32_t, std::less<>> names;  // of the clients that have no number
  std::map<int64_t, std::string> called;               // by number: clients that have a name, too
  uint32_t others = 0;                                 // events of the nemesis
  uint32_t odd_time = 0;              // the line of a :time that is no whole number; 0: none
  std::vector<Value> labels{};        // the values of :group, :initial, :error and the like
  std::vector<std::string> doubts{};  // see History::doubts
  bool eventual = false;              // see History::eventual
  Value test{};                       // see History::test
};

// Says of whom an event speaks: an integer, or any text, is a client; a text that spells a number
// is that number. False for the nemesis, which is none.
bool name_client(Record& record, const Value& process, Event& event);

// Matches completions to invocations by process, puts the events in order and the keys in their
// place. Throws InputError, with the event's line, when a process invokes while it has an open
// operation. One that goes on after an indeterminate outcome gets a new number.
History assemble(Record record, const Reading& wanted);

}  // namespace ordain::check
