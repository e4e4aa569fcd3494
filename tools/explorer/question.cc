#include "tools/explorer/question.h"

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/scenario/json_reader.h"

namespace ordain::explorer {
namespace {

constexpr const char* kSource = "question";

[[noreturn]] void refuse(std::string_view member, std::string message, std::string allowed) {
  throw InputError(kSource,
                   Problem{pointer_step(member), std::move(message), std::move(allowed), ""});
}

}  // namespace

Question::Question(std::string_view text) : value_(read_json(text, kSource)) {}

const Value& Question::need(std::string_view member) const {
  const Value* value = value_.find(member);
  if (value == nullptr) refuse(member, "is missing", "");
  return *value;
}

std::string Question::text(std::string_view member) const {
  const Value& value = need(member);
  if (!value.is(Value::Kind::string)) refuse(member, "got " + describe(value), "a string");
  return value.text;
}

uint64_t Question::number(std::string_view member, uint64_t most) const {
  const Value& value = need(member);
  const std::optional<uint64_t> number = parse_u64(value.text);
  if (!number || *number > most) {
    refuse(member, "got " + describe(value), "a whole number, 0 to " + std::to_string(most));
  }
  return *number;
}

std::string Question::spelling(std::string_view member) const {
  return has(member) ? need(member).text : "";
}

bool Question::yes(std::string_view member) const {
  const Value* value = value_.find(member);
  return value != nullptr && value->is(Value::Kind::boolean) && value->flag;
}

std::vector<std::string> Question::texts(std::string_view member) const {
  std::vector<std::string> out;
  const Value* value = value_.find(member);
  if (value == nullptr) return out;
  if (!value->is(Value::Kind::array)) refuse(member, "got " + describe(*value), "strings");
  for (const Value& item : value->items) {
    if (!item.is(Value::Kind::string)) refuse(member, "got " + describe(item), "strings");
    out.push_back(item.text);
  }
  return out;
}

}  // namespace ordain::explorer
