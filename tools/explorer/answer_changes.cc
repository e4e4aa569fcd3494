#include <map>

#include "sim/base/value_tree.h"
#include "sim/core/group_names.h"
#include "tools/explorer/answers.h"

namespace ordain::explorer {
namespace {

// The members of a state, each as JSON.
using Fields = std::map<std::string, std::string, std::less<>>;

// What is no object has one member, "state".
Fields split(ValueRef state) {
  if (!state.is(ValueKind::record)) return {{"state", std::string(state.json())}};
  Fields out;
  for (const ValueRef member : state.items()) out.emplace(member.name(), member.json());
  return out;
}

class ChangeWriter {
 public:
  ChangeWriter(const OpenedRun& run, const std::vector<std::string>& only, std::string& out)
      : run_(run), only_(only), out_(out), known_(run.nodes()) {}

  void begin(const World& world) {
    out_ += "{\"start\":{";
    for (NodeId node(0); node.value < run_.nodes(); ++node.value) {
      known_[node.value] = look(world, node);
      if (node.value > 0) out_ += ',';
      out_ += '"' + run_.names().node(node) + "\":{";
      write(known_[node.value].fields);
      out_ += '}';
    }
    out_ += "},\"changes\":[";
  }

  void take(const World& world, uint32_t step) {
    NodeId last;
    for (const TraceEvent& event : world.trace().events()) {
      if (!event.node.valid() || event.node == last) continue;
      last = event.node;
      compare(world, last, step);
    }
  }

  void end() { out_ += "]}"; }

 private:
  struct Known {
    Fields fields;
    bool up = false;
    bool paused = false;
  };

  Known look(const World& world, NodeId node) {
    const GroupNames inside(world.groups(), world.groups().of(node));
    const NodeTable& table = world.table(node);
    const uint32_t slot = world.slot(node);
    const ValueTree state = ValueTree::written(&inside, [&](JsonWriter& writer) {
      only_.empty() ? table.write_json(slot, writer) : table.write_fields(slot, only_, writer);
    });
    return {split(state.root()), world.is_up(node), world.is_paused(node)};
  }

  void compare(const World& world, NodeId node, uint32_t step) {
    Known now = look(world, node);
    Known& before = known_[node.value];
    Fields changed;
    for (const auto& [name, value] : now.fields) {
      const auto was = before.fields.find(name);
      if (was == before.fields.end() || was->second != value) changed.emplace(name, value);
    }
    for (const auto& [name, value] : before.fields) {
      if (now.fields.count(name) == 0) changed.emplace(name, "null");
    }
    const bool up = now.up != before.up, paused = now.paused != before.paused;
    if (changed.empty() && !up && !paused) return;
    if (any_) out_ += ',';
    any_ = true;
    out_ += "{\"step\":" + std::to_string(step) + ",\"node\":\"" + run_.names().node(node) + '"';
    if (up) out_ += now.up ? ",\"up\":true" : ",\"up\":false";
    if (paused) out_ += now.paused ? ",\"paused\":true" : ",\"paused\":false";
    out_ += ",\"fields\":{";
    write(changed);
    out_ += "}}";
    before = std::move(now);
  }

  void write(const Fields& fields) {
    bool comma = false;
    for (const auto& [name, value] : fields) {
      if (comma) out_ += ',';
      comma = true;
      out_ += '"' + name + "\":" + value;
    }
  }

  const OpenedRun& run_;
  const std::vector<std::string>& only_;
  std::string& out_;
  std::vector<Known> known_;
  bool any_ = false;
};

}  // namespace

void write_changes(OpenedRun& run, uint32_t first, uint32_t last,
                   const std::vector<std::string>& only, std::string& out) {
  ChangeWriter writer(run, only, out);
  writer.begin(run.timeline().at(first).world());
  if (first < last) {
    run.timeline().replay(first + 1, last,
                          [&](const World& world, uint32_t step) { writer.take(world, step); });
  }
  writer.end();
}

}  // namespace ordain::explorer
