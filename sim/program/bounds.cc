#include "sim/program/bounds.h"

#include "sim/base/decimal.h"
#include "sim/program/host_settings.h"

namespace ordain::hosting {
namespace {

template <class Struct>
Field fact_counts_field(const char* about) {
  Field out;
  out.key = "facts";
  out.about = about;
  out.words = "object: a fact's name and a whole number";
  out.schema = [](const Limits&) { return Value::object().with("type", Value::string("object")); };
  out.read = [](const At& at, void* object, const Limits&, Reading& reading) {
    if (!at.value.is(Value::Kind::object)) return reading.expected(at, "an object");
    FactCounts& counts = static_cast<Struct*>(object)->facts;
    for (size_t i = 0; i < at.value.keys.size(); ++i)
      Codec<uint64_t>::read(at.key(i), counts[at.value.keys[i].name], {}, reading);
  };
  return out;
}

Field messages_per_operation_field() {
  Field out;
  out.key = "messages_per_operation";
  out.about = "the same for each invoked operation";
  out.words = "number";
  out.schema = [](const Limits&) { return Value::object().with("type", Value::string("number")); };
  out.read = [](const At& at, void* object, const Limits&, Reading& reading) {
    read_hundredths(at, static_cast<Maximums*>(object)->messages_per_operation.emplace(), reading);
  };
  return out;
}

}  // namespace

std::string hundredths_text(Hundredths amount) {
  std::string out = std::to_string(amount / 100);
  if (amount % 100 == 0) return out;
  out += "." + std::to_string(100 + amount % 100).substr(1);
  return out.ends_with('0') ? out.substr(0, out.size() - 1) : out;
}

void read_hundredths(const At& at, Hundredths& out, Reading& reading) {
  constexpr Hundredths kLargestAmount = 100'000'000;
  const std::optional<FixedPoint> amount =
      at.value.is(Value::Kind::number) ? parse_fixed_point(at.value.text, 2) : std::nullopt;
  if (!amount || !amount->exact || amount->value < 0 || amount->value > kLargestAmount) {
    return reading.expected(at, "a number from 0 to 1000000 with at most two decimals");
  }
  out = amount->value;
}

std::shared_ptr<const Table<Minimums>> minimums_table() {
  return Table<Minimums>("progress")
      .field("ok", &Minimums::ok, "the fewest successful operations in a run")
      .field("ok_share", &Minimums::ok_share, "the lowest share of successful operations")
      .field(fact_counts_field<Minimums>("the fewest reports of each fact"))
      .share();
}

std::shared_ptr<const Table<Maximums>> maximums_table() {
  return Table<Maximums>("maximums")
      .field("messages", &Maximums::messages, "the most messages between servers")
      .field(messages_per_operation_field())
      .field(fact_counts_field<Maximums>("the most reports of each fact"))
      .field("disk_bytes", &Maximums::disk_bytes, "the most synced bytes on one server")
      .field("stable_latency", &Maximums::stable_latency,
             "broadcast, g-set: the longest time for which reads may lack an acknowledged element")
      .share();
}

Field bounds_field() {
  const auto table =
      Table<Bounds>("bounds")
          .maybe_object("progress", &Bounds::progress, minimums_table(), "minimums for the run")
          .maybe_object("limits", &Bounds::limits, maximums_table(), "maximums for the run")
          .field("in_search", &Bounds::in_search,
                 "the run may be idle during its faults, but must recover")
          .share();
  Field out = nested_field("bounds", NestedAs::object, table,
                           "the `progress` and `limits` of a lab's test");
  out.read = [table](const At& at, void* settings, const Limits&, Reading& reading) {
    static_cast<HostSettings*>(settings)->bounds =
        std::static_pointer_cast<const Bounds>(table->parse(at, reading));
  };
  return out;
}

}  // namespace ordain::hosting
