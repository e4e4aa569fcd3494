#include "sim/scenario/action_text.h"

#include <algorithm>

#include "sim/fault/fault_table.h"
#include "sim/scenario/config_tables.h"
#include "sim/scenario/examples.h"
#include "sim/scenario/faults/byzantine_text.h"
#include "sim/scenario/faults/message_fault_text.h"
#include "sim/scenario/story/late_fault.h"

namespace ordain {
namespace action_text {
namespace {

using faults::Clock, faults::Disk, faults::Hold, faults::Link, faults::Partition, faults::Slow;

Value named(const Target& target, const WriteContext& context) {
  if (target.kind == TargetKind::nodes) return write_nodes(target.nodes, context.nodes);
  Value out = Codec<Target>::write(target);
  if (target.group != kAnyGroup) out.text += " of " + context.nodes[target.group].name;
  if (!target.region.empty()) out.text += " of " + target.region;
  return out;
}

// --- Kinds that are an object: a table says all.

template <class Kind>
Table<Kind> ends(std::string_view name) {
  return Table<Kind>(name)
      .field("from", &Kind::target, "the senders")
      .field("to", &Kind::other, "the receivers");
}

Table<Hold> describe(const Hold&) { return ends<Hold>("ends"); }

Table<Link> describe(const Link&) {
  return ends<Link>("link change").inlined(&Link::config, *link_table());
}

Table<Disk> describe(const Disk&) {
  return Table<Disk>("disk change")
      .field("target", &Disk::target, "the nodes whose disks change")
      .required()
      .inlined(&Disk::config, *disk_table());
}

Table<Slow> describe(const Slow&) {
  return Table<Slow>("slow")
      .field("target", &Slow::target, "the nodes to slow down")
      .required()
      .field("service_time", &Slow::service_time, "the time to handle each message")
      .at_least(nanoseconds(1))
      .field("speed", &Slow::speed,
             "the fraction of normal speed for tasks; one half if only `service_time` is given");
}

// --- Kinds that are one of several ways, each under a key of its own.

struct ClockWays {
  Target target;
  std::optional<Pair<Duration>> jump;
  std::optional<Pair<int64_t>> drift_ppm;
  bool freeze = false;
  bool thaw = false;
};

Table<ClockWays> describe(const Clock&) {
  return Table<ClockWays>("clock change")
      .field("target", &ClockWays::target, "the nodes whose clocks change")
      .required()
      .field("jump", &ClockWays::jump, "moves the clock by this much; backward if negative")
      .at_least(-kMostSkew)
      .field("drift_ppm", &ClockWays::drift_ppm, "the clock's drift in parts per million")
      .at_least(kLeastDrift)
      .at_most(kMostDrift)
      .field("freeze", &ClockWays::freeze, "freezes the clock")
      .field("thaw", &ClockWays::thaw, "lets a frozen clock run again");
}

struct Shapes {
  std::optional<Target> isolate;
  std::optional<Target> bridge;
  std::optional<Hold> one_way;
  std::optional<std::vector<std::vector<NodeId>>> groups;
};

Table<Shapes> describe(const Partition&) {
  return Table<Shapes>("partition")
      .field("isolate", &Shapes::isolate, "separates these nodes from all others")
      .field("bridge", &Shapes::bridge,
             "splits the cluster into two halves connected only by this node")
      .maybe_object("one_way", &Shapes::one_way, describe(Hold{}).share(),
                    "drops all messages in one direction")
      .field("groups", &Shapes::groups, "the sides of the partition, as lists of nodes");
}

std::vector<std::string> shapes_without_sides() { return {"ring", "random"}; }

// --- Any other is its target, or the word "all".

template <class Kind>
concept Object = requires(Kind kind) {
  describe(kind);
};

template <Object Kind>
std::shared_ptr<const AnyTable> table_of() {
  static const std::shared_ptr<const AnyTable> table = describe(Kind{}).share();
  return table;
}

// What a kind is like where nothing is said.
template <class Kind>
Kind usual([[maybe_unused]] const LinkConfig& link, [[maybe_unused]] const DiskConfig& disk) {
  Kind out;
  if constexpr (std::is_same_v<Kind, Link>) out.config = link;
  if constexpr (std::is_same_v<Kind, Disk>) out.config = disk;
  return out;
}

// Whether nothing was wrong.
template <class Kind>
bool read_object(const At& at, void* object, Reading& reading) {
  const size_t before = reading.count();
  table_of<Kind>()->read(at, object, reading);
  return reading.count() == before;
}

template <class Kind>
void read(const At& at, [[maybe_unused]] Kind& kind, Reading& reading) {
  if constexpr (Object<Kind>) {
    read_object<Kind>(at, &kind, reading);
  } else if constexpr (std::is_empty_v<Kind>) {
    codec::read_choice(at, {"all"}, reading);
  } else {
    Codec<Target>::read(at, kind.target, {}, reading);
  }
}

void read(const At& at, Slow& slow, Reading& reading) {
  if (read_object<Slow>(at, &slow, reading) && slow.service_time.ns == 0 && slow.speed.zero()) {
    reading.problem(at, "\"slow\" needs \"service_time\" or \"speed\"",
                    "\"service_time\" for messages, \"speed\" for tasks");
  }
}

void read(const At& at, Clock& clock, Reading& reading) {
  ClockWays way;
  if (!read_object<Clock>(at, &way, reading)) return;
  if (way.jump.has_value() + way.drift_ppm.has_value() + way.freeze + way.thaw != 1) {
    reading.problem(at, "a clock fault must make exactly one change",
                    with_example("clock change", at.value,
                                 "one of: jump, drift_ppm, \"freeze\": true, \"thaw\": true"));
  } else if (way.jump) {
    clock = {way.target, ClockChange::jump, way.jump->low.ns, way.jump->high.ns};
  } else if (way.drift_ppm) {
    clock = {way.target, ClockChange::drift, way.drift_ppm->low, way.drift_ppm->high};
  } else {
    clock = {way.target, way.freeze ? ClockChange::freeze : ClockChange::thaw};
  }
}

bool are_disjoint(const std::vector<std::vector<NodeId>>& groups) {
  std::vector<NodeId> all;
  for (const auto& group : groups) all.insert(all.end(), group.begin(), group.end());
  std::sort(all.begin(), all.end());
  return std::adjacent_find(all.begin(), all.end()) == all.end();
}

void read(const At& at, Partition& partition, Reading& reading) {
  const std::string& name = at.value.text;
  if (name == "ring" || name == "random") {
    partition.shape = name == "ring" ? PartitionShape::ring : PartitionShape::random;
    return;
  }
  if (!at.value.is(Value::Kind::object)) {
    return reading.problem(
        at, "expected a partition, got " + describe(at.value),
        with_example("partition", at.value,
                     R"(or a list of sides, each a list of nodes, or "ring" or "random")"),
        reading.suggest(name, shapes_without_sides()));
  }
  Shapes shape;
  if (!read_object<Partition>(at, &shape, reading)) return;
  if (at.value.keys.size() != 1) {
    reading.problem(at, "a partition must have exactly one shape",
                    with_example("partition", at.value,
                                 R"(one of: "ring", "random", or an object with one of: )" +
                                     join(table_of<Partition>()->keys(), ", ")));
  } else if (shape.one_way) {
    partition = {shape.one_way->target, shape.one_way->other, PartitionShape::one_way};
  } else if (shape.groups) {
    partition = {{}, {}, PartitionShape::symmetric, *shape.groups};
    LateSides(at.value.items.front(), partition.groups, reading.nodes())
        .require(at, are_disjoint, {"", "a node is in two groups", "", ""}, reading);
  } else if (shape.bridge) {
    partition = {*shape.bridge, {}, PartitionShape::bridge};
  } else {
    partition = {*shape.isolate, {}, PartitionShape::isolate};
  }
}

// Whom it strikes stands first, and by name.
Value with_targets(const Action& action, const Value& fields, const WriteContext& context) {
  Value out = Value::object();
  out.set(action.other() ? "from" : "target", named(*action.target(), context));
  if (action.other()) out.set("to", named(*action.other(), context));
  for (size_t i = 0; i < fields.items.size(); ++i) {
    if (out.find(fields.keys[i].name) == nullptr) out.set(fields.keys[i].name, fields.items[i]);
  }
  return out;
}

// Writes every setting that the fault names, even one that has the scenario's value.
template <class Kind>
Value named_settings(const Kind& kind) {
  Value out = Value::object();
  for (const std::string& key : setting_keys<decltype(kind.config)>(kind.settings)) {
    out.set(key, table_of<Kind>()->find(key)->write(&kind));
  }
  return out;
}

template <class Kind>
Value write([[maybe_unused]] const Kind& kind, [[maybe_unused]] const WriteContext& context) {
  if constexpr (Object<Kind>) {
    if constexpr (requires { kind.settings; }) {
      if (kind.settings != kEverySetting) return with_targets(kind, named_settings(kind), context);
    }
    const Kind base = usual<Kind>(context.network.all, context.disk);
    return with_targets(kind, table_of<Kind>()->write(&kind, &base), context);
  } else if constexpr (std::is_empty_v<Kind>) {
    return Value::string("all");
  } else {
    return named(kind.target, context);
  }
}

Value write(const Clock& clock, const WriteContext& context) {
  ClockWays way, none;
  if (clock.change == ClockChange::jump) way.jump = {Duration{clock.low}, Duration{clock.high}};
  if (clock.change == ClockChange::drift) way.drift_ppm = {clock.low, clock.high};
  way.freeze = clock.change == ClockChange::freeze;
  way.thaw = clock.change == ClockChange::thaw;
  return with_targets(clock, table_of<Clock>()->write(&way, &none), context);
}

Value write(const Partition& partition, const WriteContext& context) {
  const std::string shape(enum_name(partition.shape));
  switch (partition.shape) {
    case PartitionShape::ring:
    case PartitionShape::random:
      return Value::string(shape);
    case PartitionShape::isolate:
    case PartitionShape::bridge:
      return Value::object().with(shape, named(partition.target, context));
    case PartitionShape::one_way:
      return Value::object().with(shape, with_targets(partition, {}, context));
    case PartitionShape::symmetric:
      break;
  }
  Value groups = Value::array();
  for (const std::vector<NodeId>& group : partition.groups) {
    Value& list = groups.items.emplace_back(Value::array());
    for (NodeId node : group) list.items.push_back(Value::string(context.nodes.name(node)));
  }
  return Value::object().with("groups", std::move(groups));
}

Value partition_schema(const Limits&) {
  const Value word = codec::choice_schema(shapes_without_sides());
  return Value::object().with("anyOf", Value::array({word, table_of<Partition>()->schema()}));
}

template <class Kind>
Field field_of(const Kind& blank) {
  const ActionText text = row_of(blank).text;
  Field out = nested_field(text.name, NestedAs::object, nullptr, text.about);
  if constexpr (std::is_same_v<Kind, Partition>) {
    out.words = "`ring`, `random`, or an object with one shape";
    out.schema = partition_schema;
  } else if constexpr (Object<Kind>) {
    out.nested = table_of<Kind>();
  } else if constexpr (std::is_empty_v<Kind>) {
    out.words = "`all`";
    out.schema = +[](const Limits&) { return codec::choice_schema({"all"}); };
  } else {
    out.words = Codec<Target>::words();
    out.schema = Codec<Target>::schema;
  }
  out.read = +[](const At& at, void* object, const Limits&, Reading& reading) {
    SpelledAction& spelled = *static_cast<SpelledAction*>(object);
    Kind kind = usual<Kind>(spelled.link, spelled.disk);
    read(at, kind, reading);
    spelled.action = kind;
  };
  return out;
}

Field field_of(const MessageFault& blank) { return message_fault_field(blank.effect); }
Field field_of(const Hold&) { return message_fault_field(MessageEffect::hold); }
Field field_of(const faults::Byzantine&) { return byzantine_field(); }

Value write(const faults::Byzantine& fault, const WriteContext& context) {
  return write_byzantine(fault, context);
}

// --- Maintenance is its target, or an object that also names a version or task.

// Returns null for a kind without a name.
const char* name_key(MaintenanceKind kind) {
  if (kind == MaintenanceKind::upgrade) return "version";
  return kind == MaintenanceKind::admin ? "task" : nullptr;
}

std::shared_ptr<const AnyTable> maintenance_table(MaintenanceKind kind) {
  return Table<faults::Maintenance>(enum_name(kind))
      .field("target", &faults::Maintenance::target, "the servers, one at a time")
      .required()
      .field(name_key(kind), &faults::Maintenance::name, "its name in the cluster file")
      .required()
      .share();
}

Field field_of(const faults::Maintenance& blank) {
  const MaintenanceKind kind = blank.kind;
  const ActionText text = row_of(blank).text;
  Field out = nested_field(text.name, NestedAs::object, nullptr, text.about);
  if (name_key(kind) != nullptr) {
    out.nested = maintenance_table(kind);
  } else {
    out.words = Codec<Target>::words();
    out.schema = Codec<Target>::schema;
  }
  out.read = [kind](const At& at, void* object, const Limits&, Reading& reading) {
    faults::Maintenance work{kind};
    name_key(kind) != nullptr ? maintenance_table(kind)->read(at, &work, reading)
                              : Codec<Target>::read(at, work.target, {}, reading);
    static_cast<SpelledAction*>(object)->action = work;
  };
  return out;
}

Value write(const faults::Maintenance& work, const WriteContext& context) {
  const char* key = name_key(work.kind);
  if (key == nullptr) return named(work.target, context);
  return with_targets(work, Value::object().with(key, Value::string(work.name)), context);
}

// --- A stall is its target, or an object that also names a site.

struct StallText {
  Target target;
  std::string call, library, function;
  std::optional<uint64_t> offset;
  uint32_t nth = 1;
};

const std::shared_ptr<const AnyTable>& stall_table() {
  static const std::shared_ptr<const AnyTable> table =
      Table<StallText>("stall")
          .field("target", &StallText::target,
                 "the servers; without `call` or `offset`, their threads stall at sampled sites "
                 "until the faults end")
          .required()
          .field("call", &StallText::call, "stalls the next thread that makes this system call")
          .field("library", &StallText::library, "the file of `offset`; default: the executable")
          .field("function", &StallText::function,
                 "the symbol from which `offset` counts; default: the start of the file")
          .field("offset", &StallText::offset,
                 "stalls the next thread that reaches this call or atomic instruction")
          .field("nth", &StallText::nth, "waits for the n-th arrival at the site")
          .at_least(1)
          .share();
  return table;
}

void read_stall(const At& at, void* object, const Limits&, Reading& reading) {
  StallText text;
  at.value.is(Value::Kind::object) ? stall_table()->read(at, &text, reading)
                                   : Codec<Target>::read(at, text.target, {}, reading);
  const StallSite site{text.call, text.library, text.function, text.offset};
  if (site.offset && !site.call.empty()) {
    reading.problem(at, R"(a stall has either "call" or "offset")");
  } else if (!site.offset && !(site.library + site.function).empty()) {
    reading.problem(at, R"("library" and "function" require "offset")", "",
                    "copy the stall from a repro");
  } else if (site.empty() && text.nth != 1) {
    reading.problem(at, R"("nth" requires "call" or "offset")");
  }
  static_cast<SpelledAction*>(object)->action = faults::Stall{text.target, site, text.nth};
}

Field field_of(const faults::Stall& blank) {
  const ActionText text = row_of(blank).text;
  Field out = nested_field(text.name, NestedAs::object, nullptr, text.about);
  out.words =
      "a target, or an object with `target` and a site: `call`, or `offset` with `function` and "
      "`library`; `nth` counts arrivals";
  out.schema = +[](const Limits& limits) {
    return Value::object().with(
        "anyOf", Value::array({Codec<Target>::schema(limits), stall_table()->schema()}));
  };
  out.read = read_stall;
  return out;
}

Value write(const faults::Stall& stall, const WriteContext& context) {
  const StallSite& site = stall.site;
  if (site.empty()) return named(stall.target, context);
  const StallText text{{}, site.call, site.library, site.function, site.offset, stall.nth}, none{};
  return with_targets(stall, stall_table()->write(&text, &none), context);
}

}  // namespace
}  // namespace action_text

Table<SpelledAction> action_table() {
  Table<SpelledAction> out("action");
  for (const FaultRow& row : fault_rows()) {
    out.field(visit_fault(blank_fault(row.kind),
                          [](const auto& blank) { return action_text::field_of(blank); }));
  }
  return out;
}

Value write_target(const Target& target, const WriteContext& context) {
  return action_text::named(target, context);
}

Value write_action(const Action& action, const WriteContext& context) {
  return visit_fault(action, [&]<class Kind>(const Kind& kind) {
    if constexpr (!std::is_same_v<Kind, MessageFault>) {
      if (message_fault(action) == nullptr) return action_text::write(kind, context);
    }
    return write_message_fault(action, context);
  });
}

}  // namespace ordain
