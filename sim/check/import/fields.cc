#include "sim/check/import/fields.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/model/responses.h"

namespace ordain::check {
namespace {

// Fields that are read, and the metadata that Jepsen's tests commonly add.
constexpr std::string_view kKnownFields[] = {
    "type",      "f",        "value", "process",      "time",    "index",          "key",
    "client",    "exact",    "group", "final",        "initial", "final?",         "error",
    "exception", "op-index", "node",  "ordain/check", "probe",   "ordain/response"};
constexpr std::string_view kValueLikeFields[] = {
    "value",  "val",    "v",   "values", "input",  "arg",      "args",    "argument",  "data",
    "output", "result", "res", "ret",    "return", "response", "success", "succeeded", "ok"};
constexpr std::string_view kKeyLikeFields[] = {"key", "k",      "register", "reg",
                                               "obj", "object", "var",      "variable"};

bool should_have_value(const Event& event) {
  const Verb verb = verb_of(event.f);
  return needs_argument(verb) || (event.type == Event::Type::Ok && returns_value(verb));
}

std::string field_list(const std::set<std::string>& names) {
  return shortened("\"" + join({names.begin(), names.end()}, "\", \"") + "\"", 200);
}

}  // namespace

bool is_named_like_value(std::string_view field) {
  return is_listed(lower_case(std::string(field)), kValueLikeFields);
}

bool is_named_like_key(std::string_view field) {
  return is_listed(lower_case(std::string(field)), kKeyLikeFields);
}

EventFields::EventFields(const Reading& reading)
    : key_name_(reading.key_field.empty() ? "key" : reading.key_field),
      value_is_named_(!reading.value_field.empty()),
      key_is_named_(!reading.key_field.empty()) {
  const std::string names = value_is_named_ ? reading.value_field : "value";
  for (size_t begin = 0; begin <= names.size();) {
    const size_t end = std::min(names.find(',', begin), names.size());
    value_names_.push_back(names.substr(begin, end - begin));
    begin = end + 1;
  }
  missing_.insert(value_names_.begin(), value_names_.end());
  missing_.insert(key_name_);
  missing_.erase("value");
  missing_.erase("key");
}

void EventFields::read(const Value& map, Event& event) {
  const auto take = [&](const std::string& name, Value& into) {
    const Value* found = map.field(name);
    if (found == nullptr) return;
    missing_.erase(name);
    if (!found->is_nil()) into = *found;
  };
  take(key_name_, event.key);
  for (const std::string& name : value_names_) take(name, event.value);
}

void EventFields::note_unread(const Value& map, const Event& event) {
  if (event.type != Event::Type::Invoke && event.type != Event::Type::Ok) return;
  Function& function = functions_[event.f];
  function.has_value |= !event.value.is_nil();
  const std::vector<Value>& items = map.items();
  for (size_t i = 0; i + 1 < items.size(); i += 2) {
    const Value& value = items[i + 1];
    if (value.is_nil() || is_listed(items[i].text(), kKnownFields)) continue;
    const std::string name(items[i].text());
    if (name == key_name_ || std::count(value_names_.begin(), value_names_.end(), name) != 0)
      continue;
    if (is_named_like_key(name)) {
      if (event.key.is_nil() && first_keys_.emplace(name, value).first->second != value)
        key_suspects_.insert(name);
    } else if (is_named_like_value(name)) {
      // Beside a value, only false matters: the operation may have been refused.
      if (value.is_false() || (event.value.is_nil() && !is_acknowledgement(value)))
        value_suspects_.insert(name);
    } else if (!function.has_value && should_have_value(event)) {
      function.unread.insert(name);
    }
  }
}

std::vector<std::string> EventFields::doubts(const std::string& source) const {
  if (!missing_.empty())
    throw InputError(source,
                     Problem{missing_.count(key_name_) != 0 ? "--key-field" : "--value-field",
                             "no event has the field " + field_list(missing_),
                             "the name of a field, without a colon", ""});
  std::set<std::string> suspects = value_suspects_;
  for (const auto& [f, function] : functions_)
    if (!function.has_value) suspects.insert(function.unread.begin(), function.unread.end());
  std::vector<std::string> out;
  if (!value_is_named_ && !suspects.empty())
    out.push_back("values may be in a field that was not read: " + field_list(suspects) +
                  ". Name the field with --value-field, or ignore it with --value-field value");
  if (!key_is_named_ && !key_suspects_.empty())
    out.push_back("keys may be in a field that was not read: " + field_list(key_suspects_) +
                  ". Name the field with --key-field, or ignore it with --key-field key");
  return out;
}

}  // namespace ordain::check
