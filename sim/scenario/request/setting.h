// One change to a scenario's tree, as a value. settings.h describes its text.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/reading.h"

namespace ordain {

struct TreeSetting {
  std::string pointer;               // or a name, until resolve_setting_names() has replaced it
  std::optional<std::string> value;  // as typed; applying a setting without one is an error
  std::string option = "--set";      // errors name it
  std::string typed{};               // the option's value, if the key was given by name

  std::string text() const { return is_named() ? typed : value ? pointer + "=" + *value : pointer; }
  // No swarm samples a named key. A pointer only edits the file, as saved commands expect.
  bool is_named() const { return !typed.empty(); }
  // Returns whether it sets this top-level key, or something inside it.
  bool is_within(std::string_view key) const;
};

using SettingList = std::vector<TreeSetting>;

// Splits each "/json/pointer=VALUE".
SettingList parse_settings(const std::vector<std::string>& texts,
                           const std::string& option = "--set");

// Throws one InputError with the errors of all settings.
void apply_setting_list(Value& tree, const SettingList& settings);

// Returns a Reading that attributes an error in a setting's value to its option.
Reading reading_with(const SettingList& settings);

}  // namespace ordain
