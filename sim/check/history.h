// A history: the operations that clients invoked on a system, with when each began and ended and
// what is known of its outcome. Checkers judge histories and know nothing of the system.
//
// Real-time order is the order of events (their positions), which import/event_order.h finds: the
// file's own, unless its indices or times prove that it was written in another. A client process
// has at most one open operation; one whose operation has an indeterminate outcome never appears
// again.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/check/value.h"

namespace ordain::check {

// Ok: took effect exactly once between invocation and response. Failed: definitely did not happen.
// Indeterminate: may take effect at any time after its invocation, or never; its result is unknown.
enum class Outcome : uint8_t { Ok, Failed, Indeterminate };

std::string_view name_of(Outcome outcome);

struct Operation {
  static constexpr uint32_t kNever = std::numeric_limits<uint32_t>::max();
  static constexpr int64_t kNoTime = std::numeric_limits<int64_t>::min();

  int64_t process = 0;
  std::string f;   // "read", "write", "cas", "txn", ... without a keyword's colon
  Value key;       // nil when the record names none
  Value argument;  // the value of the invocation
  Value result;    // the value of the completion; nil for an indeterminate operation
  Outcome outcome = Outcome::Indeterminate;
  bool result_unknown = false;    // ok, but what was observed is not recorded: matches anything
  uint32_t invoke = 0;            // position among the history's events
  uint32_t complete = kNever;     // kNever when indeterminate
  uint32_t line = 0;              // where the invocation stands in its file, from 1; 0 if in none
  int64_t invoke_time = kNoTime;  // nanoseconds, for people only
  int64_t complete_time = kNoTime;
  bool is_final = false;  // a read marked :final?, made after the system had time to converge
  bool is_probe = false;  // marked :probe; it went to a server that need not serve it
};

// How a record is meant where its format leaves that open: in which order its events happened,
// whether its values are pairs [key value], as jepsen.independent writes them, and whether an ok
// read of nil found nothing or was not recorded, as Knossos takes it.
struct Reading {
  enum class Order : uint8_t { Recognised, File, Index, Time };
  enum class Keys : uint8_t { Recognised, None, Pairs };
  enum class Nil : uint8_t { Recognised, Observed, Unrecorded };
  Order order = Order::Recognised;
  Keys keys = Keys::Recognised;
  Nil nil = Nil::Recognised;  // unrecorded, unless the event says :exact
  std::string value_field{};  // replaces "value"; of several, separated by commas, the last non-nil
  std::string key_field{};    // replaces "key"
};

struct History {
  std::string source;                      // a file's name, for messages
  std::vector<Operation> operations;       // in order of invocation
  uint32_t events = 0;                     // positions run from 0 to events - 1
  Value initial;                           // what a register or key holds before its first write
  bool initial_is_known = false;           // whether the format says so
  std::map<int64_t, std::string> names{};  // of the clients that the record calls by a text
  // What the importer made of the record, for people; and how else it may have been meant.
  std::vector<std::string> notes{};
  Reading other{};
  std::map<Value, Value> initials{};  // initial states that the record gives, by key
  bool has_groups = false;            // whether keys begin with the :group of their event
  // Reasons why the operations may not be what the record means, so that no verdict is reliable.
  // Each names the option that settles it.
  std::vector<std::string> doubts{};
  bool eventual = false;  // an event says :consistency :eventual
  // Only the histories of `ordain test` have these.
  Value test{};                              // the map of verdict/check_plan.h
  std::map<uint32_t, Value> errors{};        // by operation
  std::map<int64_t, std::string> servers{};  // by process: the server that gets its requests
  bool options_are_keys = false;             // a cluster file sets the checker's options
  // Only a running test knows this.
  std::vector<bool> is_between_faults{};  // by operation

  std::map<uint32_t, Value> responses{};  // by operation: the status and first bytes, if recorded

  // Returns an option as the user sets it: "--initial-by-key", or "check.initial_by_key".
  std::string option(std::string name) const;
  // Returns the name of the server that got an operation's request: "n2", or "client 3's server".
  std::string server(size_t index) const;

  // Returns the initial state of the object with this key, if it is given and not merely assumed.
  std::optional<Value> given_initial(const Value& key) const;

  // "client 3", or the client's name.
  std::string client(int64_t process) const;

  // "client 3: cas [1 2] -> true", as a person would write it.
  std::string describe(size_t index) const;

  // The first `count` events; an operation that is open at their end is indeterminate.
  History prefix(uint32_t count) const;
};

}  // namespace ordain::check
