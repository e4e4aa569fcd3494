#include "sim/run/verify.h"

#include <algorithm>

#include "sim/core/group_names.h"
#include "sim/core/node_error.h"
#include "sim/platform/run_ahead.h"

namespace ordain {
namespace {

std::string pair_text(std::string_view what, const std::string& a, const std::string& b) {
  return std::string(what) + " was " + a + " once and " + b + " the other time";
}

std::string number_pair(std::string_view what, uint64_t a, uint64_t b) {
  return pair_text(what, std::to_string(a), std::to_string(b));
}

std::string json_of(const Durable& disk, const NodeNames& names) {
  std::string text;
  JsonWriter out(text, &names);
  out.begin_array();
  for (size_t i = 0; i < disk.area_count(); ++i) {
    const DurableArea& area = disk.area(static_cast<uint8_t>(i));
    out.begin_object();
    out.field("single", area.single.value);
    out.field("first_index", area.first_index);
    out.key("log");
    out.begin_array();
    for (const Record& record : area.log) write_json(out, record.value);
    out.end_array();
    out.end_object();
  }
  out.end_array();
  return text;
}

// Nodes' final states: events may agree while a field that no event shows does not.
std::optional<Divergence> state_difference(const Run& a, const Run& b) {
  const Groups& groups = a.world().groups();
  for (uint32_t i = 0; i < a.world().size(); ++i) {
    const NodeId node(i);
    const GroupNames names(groups, groups.of(node));
    std::string left, right;
    JsonWriter left_out(left, &names), right_out(right, &names);
    a.world().table(node).write_json(a.world().slot(node), left_out);
    b.world().table(node).write_json(b.world().slot(node), right_out);
    if (left != right) {
      return Divergence{a.world().trace().count(), node, a.world().now(),
                        pair_text("final state", left, right)};
    }
    const Durable* left_disk = a.world().disk_contents(node);
    const Durable* right_disk = b.world().disk_contents(node);
    if (left_disk != nullptr && hash_of(*left_disk) != hash_of(*right_disk)) {
      return Divergence{
          a.world().trace().count(), node, a.world().now(),
          pair_text("what its disk held", json_of(*left_disk, names), json_of(*right_disk, names))};
    }
  }
  if (a.world().final_digest() == b.world().final_digest()) return std::nullopt;
  return Divergence{a.world().trace().count(), kNoNode, a.world().now(),
                    "the digests differ although every event and final state agrees"};
}

}  // namespace

std::string event_difference(const TraceEvent& a, const TraceEvent& b, const Groups& groups) {
  const std::string kind(enum_name(a.kind));
  if (a.kind != b.kind) {
    return "it was " + kind + " once and " + std::string(enum_name(b.kind)) + " the other time";
  }
  if (a.node != b.node) {
    return kind + ": " + pair_text("node", groups.name(a.node), groups.name(b.node));
  }
  if (a.time != b.time) {
    return kind + ": " +
           number_pair("time", static_cast<uint64_t>(a.time.ns), static_cast<uint64_t>(b.time.ns));
  }
  if (a.peer != b.peer) {
    return kind + ": " + pair_text("peer", groups.name(a.peer), groups.name(b.peer));
  }
  if (a.channel != b.channel) return kind + ": " + number_pair("channel", a.channel, b.channel);
  const GroupNames names(groups, a.channel);
  if (a.detail != b.detail) return kind + ": " + number_pair("detail", a.detail, b.detail);
  if (a.payload.hash() != b.payload.hash()) {
    const auto text = [&](const Payload& payload) {
      return std::string(payload.name()) + " " + to_json(payload, &names);
    };
    return kind + ": " + pair_text("the message", text(a.payload), text(b.payload));
  }
  if (a.a != b.a) return kind + ": " + number_pair("a", a.a, b.a);
  if (a.b != b.b) return kind + ": " + number_pair("b", a.b, b.b);
  if (a.fact.type != b.fact.type) return kind + ": different facts";
  if (a.fact.words != b.fact.words) {
    return kind + ": " +
           pair_text(a.fact.type->name, to_json(a.fact, &names), to_json(b.fact, &names));
  }
  if (hash_of(a.op) != hash_of(b.op)) return kind + ": " + to_json(a.op) + " and " + to_json(b.op);
  return "";
}

namespace {

// The events since the last comparison.
std::optional<Divergence> compare_new_events(Run& a, Run& b) {
  const std::vector<TraceEvent>& left = a.world().trace().events();
  const std::vector<TraceEvent>& right = b.world().trace().events();
  for (size_t i = 0; i < std::min(left.size(), right.size()); ++i) {
    std::string what = event_difference(left[i], right[i], a.world().groups());
    if (!what.empty()) return Divergence{left[i].number, left[i].node, left[i].time, what};
  }
  if (left.size() != right.size()) {
    const TraceEvent& extra = left.size() > right.size() ? left[right.size()] : right[left.size()];
    return Divergence{extra.number, extra.node, extra.time,
                      std::string(enum_name(extra.kind)) + " happened once and not the other time"};
  }
  a.world().trace().forget_events();
  b.world().trace().forget_events();
  return std::nullopt;
}

// In this run each server compares a cold start of its program with a copy, step by step.
std::optional<Divergence> verify_programs(RunSpec spec, uint64_t seed) {
  for (GroupSpec& group : spec.groups) {
    if (group.build_cold) group.build = group.build_cold;
  }
  std::optional<Run> running;
  try {
    for (running.emplace(spec, seed); running->step();) {
    }
  } catch (const NondeterminismError& error) {
    if (!running) return Divergence{0, kNoNode, Time{}, error.what()};
    return Divergence{running->world().trace().count(), kNoNode, running->world().now(),
                      error.what()};
  }
  return std::nullopt;
}

}  // namespace

std::optional<Divergence> verify(const RunSpec& spec, uint64_t seed) {
  const platform::RunAheadScope scope;
  if (spec.group().runs_programs()) return verify_programs(spec, seed);
  RunOptions options;
  options.record_trace = true;
  Run a(spec, seed, options);
  Run b(spec, seed, options);
  for (bool more = true;;) {
    if (std::optional<Divergence> found = compare_new_events(a, b)) return found;
    if (!more) return state_difference(a, b);
    const bool more_a = a.step();
    more = b.step();
    if (more_a != more) {
      if (std::optional<Divergence> found = compare_new_events(a, b)) return found;
      return Divergence{a.world().trace().count(), kNoNode, a.world().now(),
                        "one run ended and the other went on"};
    }
  }
}

}  // namespace ordain
