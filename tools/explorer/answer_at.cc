#include <span>

#include "sim/core/group_names.h"
#include "sim/world/program_timers.h"
#include "tools/explorer/answers.h"
#include "tools/explorer/cuts_in_force.h"

namespace ordain::explorer {
namespace {

constexpr size_t kLongest = 200;  // list in a state, such as a log: more than a page shows of it

void write_timers(const std::vector<ShownTimer>& timers, const std::string& node, JsonWriter& out) {
  out.key("timers");
  out.begin_array();
  for (const ShownTimer& timer : timers) {
    out.begin_object();
    out.field("timer", timer.name);
    out.field("key", std::to_string(timer.key));
    out.field("set_ns", timer.set.ns);
    out.field("due_ns", timer.due.ns);
    if (timer.nth) out.field("override", "clock " + node + "#" + std::to_string(*timer.nth));
    out.end_object();
  }
  out.end_array();
}

void write_disk(const Durable& disk, JsonWriter& out) {
  constexpr size_t kLatest = 12;
  const auto write = [&](const Record& record) {
    if (!record.value || record.rotten) return;
    out.begin_object();
    out.field("type", record.value.name());
    out.key("fields");
    record.write_json(out);
    out.end_object();
  };
  out.key("disk");
  out.begin_array();
  for (size_t i = 0; i < disk.area_count(); ++i) {
    const DurableArea& area = disk.area(static_cast<uint8_t>(i));
    write(area.single);
    for (const Record& record : std::span(area.log).last(std::min(kLatest, area.log.size())))
      write(record);
  }
  out.end_array();
}

}  // namespace

void write_node(const World& world, NodeId node, const OpenedRun& run, std::string& text,
                JsonUse use, ProgramDetail detail) {
  const Names& names = run.names();
  const GroupNames inside(world.groups(), world.groups().of(node), use);
  JsonWriter out(text, &inside, kLongest);
  out.begin_object();
  out.field("node", names.node(node));
  out.field("up", world.is_up(node));
  out.field("paused", world.is_paused(node));
  if (world.is_faulty(node)) out.field("byzantine", true);
  const ProgramTimers* program = ProgramTimers::of(world.table(node));
  if (program != nullptr && world.is_up(node) && program->is_in_handler(world.slot(node)))
    out.field("in_handler", true);
  write_timers(shown_timers(world, node, names, detail), names.node(node), out);
  out.key("state");
  const NodeTable& table = world.table(node);
  const bool omits = detail == ProgramDetail::omitted && program != nullptr;
  (omits ? table.inner_table(node) : table).write_json(world.slot(node), out);
  run.logs().write(world, node, out);
  if (!world.is_up(node) && world.groups().subject() == TestSubject::protocol) {
    if (const Durable* disk = world.disk_contents(node)) write_disk(*disk, out);
  }
  out.end_object();
}

void write_at(OpenedRun& run, uint32_t step, std::string& text, JsonUse use) {
  write_at(run, run.timeline().at(step).world(), step, text, nullptr, use);
}

void write_at(OpenedRun& run, const World& world, uint32_t step, std::string& text,
              const std::set<NodeId>* only, JsonUse use) {
  const Names& names = run.names();
  const EverybodysNames everybody(names);
  JsonWriter out(text, &everybody);
  out.begin_object();
  out.field("step", step);
  out.field("event", world.trace().count());
  out.field("time_ns", world.now());
  out.key("cuts");
  write_cuts(world.network(), world.size(), out);
  out.key("reach");
  write_reach(world.network(), names.groups(), out);
  write_requests(world, out);
  out.key("nodes");
  text += '[';
  for (NodeId node(0); node.value < world.size(); ++node.value) {
    if (node.value > 0) text += ',';
    if (only != nullptr && !only->contains(node)) {
      text += "null";
    } else {
      write_node(world, node, run, text, use);
    }
  }
  run.truth().seek(step);
  run.truth().write(text += "],\"truth\":");
  text += '}';
}

}  // namespace ordain::explorer
