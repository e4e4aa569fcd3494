// Reads the value and the key of an event map, and notices when a history keeps them in fields that
// are not read: every value would be taken for nil, or all keys for one.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/check/import/record.h"

namespace ordain::check {

// Return whether other tools keep an event's value, or its key, in a field of this name.
bool is_named_like_value(std::string_view field);
bool is_named_like_key(std::string_view field);

class EventFields {
 public:
  explicit EventFields(const Reading& reading);

  // Sets the event's key and value.
  void read(const Value& map, Event& event);

  // Records the other fields of the map. Requires the event's type, function, key and value.
  void note_unread(const Value& map, const Event& event);

  // Returns the entries for History::doubts. Throws InputError if no event had a field that the
  // reading names.
  std::vector<std::string> doubts(const std::string& source) const;

 private:
  struct Function {
    bool has_value = false;        // in some event
    std::set<std::string> unread;  // fields of the events that should have had a value
  };

  std::vector<std::string> value_names_;
  std::string key_name_;
  bool value_is_named_;
  bool key_is_named_;
  std::set<std::string> missing_;  // named fields that no event has had so far
  std::map<std::string, Function> functions_;
  std::set<std::string> value_suspects_;
  std::map<std::string, Value> first_keys_;  // of the fields that are named like a key
  std::set<std::string> key_suspects_;       // those among them with several values
};

}  // namespace ordain::check
