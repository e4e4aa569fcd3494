#include "sim/scenario/faults/message_fault_text.h"

#include "sim/scenario/faults/lie_reader.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/story/message_pattern.h"

namespace ordain {
namespace {

struct SelectionText {
  std::string message{kAnyMessage};
  std::optional<Target> from, to;
  Raw where, set;
  std::optional<uint32_t> first, nth;
  Ratio chance{1, 1};
  Pair<Duration> by;
  bool single = false;
};

std::shared_ptr<const AnyTable> selection_table(MessageEffect effect) {
  using Text = SelectionText;
  Table<Text> table(message_fault_text(effect).name);
  table.field("message", &Text::message, "the type of the messages; `*`: any")
      .field("from", &Text::from, "the senders");
  if (effect == MessageEffect::lie) table.required();
  table.field("to", &Text::to, "the receivers")
      .field("where", &Text::where, "conditions on the fields, as in `when`")
      .with_schema(Value::object().with("type", Value::string("object")), "object")
      .field("first", &Text::first, "selects only this many matches")
      .at_least(1)
      .field("nth", &Text::nth, "selects the n-th match; with `first`, starts there")
      .at_least(1)
      .field("chance", &Text::chance, "the probability that a match is affected");
  if (effect == MessageEffect::delay) {
    table.field("by", &Text::by, "the added delay").at_least(nanoseconds(1)).required();
  } else if (effect == MessageEffect::duplicate) {
    table.field("by", &Text::by, "the added delay of the copy").at_least(0);
  } else if (effect == MessageEffect::lie) {
    table.field("set", &Text::set, "the new values of fields; `null` removes an element")
        .with_schema(Value::object().with("type", Value::string("object")), "object")
        .required();
  }
  if (effect == MessageEffect::delay || effect == MessageEffect::duplicate) {
    table.field("single", &Text::single,
                "waits for one message of a program, which others may overtake");
  }
  return table.share();
}

Action selecting_action(const At& at, MessageEffect effect, const SelectionText& text,
                        MessageCatalog* catalog, Reading& reading) {
  const Target from = text.from.value_or(Target{}), to = text.to.value_or(Target{});
  const size_t ends = (text.from ? 1U : 0U) + (text.to ? 1U : 0U);
  if (effect == MessageEffect::hold && at.value.keys.size() == ends) return faults::Hold{from, to};
  const bool single = text.single || effect == MessageEffect::reset;
  if (single && text.first > 1U) {
    reading.problem(at, R"(this fault selects one message, so "first" must be 1)", "",
                    R"(repeat it with "every")");
  }
  const auto fault = std::make_shared<MessageFault>(MessageFault{
      effect, read_message_pattern(at, "message", catalog, reading), text.from.has_value(),
      text.to.has_value(), text.nth.value_or(1), text.first.value_or(text.nth || single ? 1 : 0),
      text.chance, text.by.low, single, text.by.high});
  if (text.set.value != nullptr)
    fault->lie = read_lie(text.set.at(), fault->pattern, catalog, reading);
  if (effect == MessageEffect::hold) return faults::Hold{from, to, fault};
  return faults::Link{from, to, {}, 0, fault};
}

}  // namespace

Field message_fault_field(MessageEffect effect) {
  const ActionText& action = message_fault_text(effect);
  const std::shared_ptr<const AnyTable> table = selection_table(effect);
  Field out = nested_field(action.name, NestedAs::object, table, action.about);
  out.read = [table, effect](const At& at, void* object, const Limits&, Reading& reading) {
    SpelledAction& spelled = *static_cast<SpelledAction*>(object);
    SelectionText text;
    table->read(at, &text, reading);
    spelled.action = selecting_action(at, effect, text, spelled.messages, reading);
  };
  return out;
}

Value write_message_fault(const Action& action, const WriteContext& context) {
  const MessageFault& fault = *message_fault(action);
  Value out = Value::object();
  write_message_pattern(fault.pattern, "message", out);
  if (fault.names_senders) out.set("from", write_target(*action.target(), context));
  if (fault.names_receivers) out.set("to", write_target(*action.other(), context));
  if (fault.nth > 1) out.set("nth", Value::number(fault.nth));
  if (fault.count != (fault.nth > 1 || fault.single ? 1U : 0U))
    out.set("first", Value::number(fault.count));
  if (fault.chance.num != fault.chance.den) out.set("chance", Codec<Ratio>::write(fault.chance));
  if (fault.longest > fault.by) {
    out.set("by", Codec<Pair<Duration>>::write({fault.by, fault.longest}));
  } else if (fault.by.ns > 0) {
    out.set("by", Codec<Duration>::write(fault.by));
  }
  if (fault.single && fault.effect != MessageEffect::reset) out.set("single", Value::boolean(true));
  if (fault.lie) out.set("set", read_json(fault.lie->written(), "set"));
  return out;
}

}  // namespace ordain
