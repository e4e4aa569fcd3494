#include "tools/live/recording.h"

#include <filesystem>

#include "sim/base/text.h"
#include "sim/core/group_names.h"
#include "sim/run/engine_version.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/repro.h"
#include "tools/api/run_steps.h"
#include "tools/files/output_file.h"
#include "tools/files/portable_scenario.h"
#include "tools/files/read_file.h"

namespace ordain::live {
namespace {

std::string recorded_scenario(const std::string& folder) { return folder + "/scenario.json"; }

std::string engine_file(const std::string& folder) { return folder + "/engine"; }

// Recordings of engine 0.3, the first that made any, do not have the file.
std::string recorded_engine(const std::string& folder) {
  if (!std::filesystem::exists(engine_file(folder))) return "0.3";
  const std::string text = read_file(engine_file(folder), kMaxFileBytes);
  return text.substr(0, text.find_first_of("\r\n"));
}

std::string state_json_of(const Machine& machine, JsonUse use = JsonUse::data) {
  const GroupNames inside(machine.groups(), machine.group(), use);
  std::string out;
  JsonWriter writer(out, &inside);
  machine.table().write_json(machine.slot(), writer);
  return out;
}

TraceEvent taped_event(const Input& input, NodeId node, uint64_t number) {
  TraceEvent out;
  out.number = number;
  out.time = {input.now.ns};
  out.node = node;
  out.channel = input.channel;
  out.kind = input.kind == InputKind::start     ? EventKind::start
             : input.kind == InputKind::message ? EventKind::deliver
                                                : EventKind::timer;
  out.detail = input.timer;
  out.peer = input.from;
  out.a = input.key;
  out.payload = input.message;
  return out;
}

PreparedRun load_recorded(const Registry& registry, const std::string& folder,
                          const std::string& engine, const RecordingOptions& options) {
  refuse_newer_engine(folder, engine);
  return api::prepare(registry, api::load(registry, recorded_scenario(folder),
                                          {{}, options.inputs, ignore_warning}));
}

}  // namespace

Recording::Recording(const Registry& registry, const std::string& folder,
                     const RecordingOptions& options)
    : folder_(folder),
      options_(options),
      engine_(recorded_engine(folder)),
      run_(load_recorded(registry, folder, engine_, options)),
      names_(make_cast(run_.spec)) {}

void Recording::note(Played& played, NodeId node, uint64_t number, const Input& input) const {
  const bool message = input.kind == InputKind::message;
  std::string kind = "start";
  if (input.kind == InputKind::timer) kind = "timer " + names_.timer(node, input.timer);
  if (message) kind = input.message ? input.message.name() : "message in an older layout";
  ++played.kinds[kind];
  if (!options_.verbose) return;
  played.list += "  " + std::to_string(number) + "  " + format_seconds(input.now.ns) + "  " + kind +
                 (message ? " from " + names_.node(input.from) : "") + "\n";
}

Recording::Played Recording::play(NodeId node, TapeViewer viewer) const {
  Played out;
  viewer.before = [&, before = viewer.before](uint64_t number, const Input& input,
                                              const Machine& machine) {
    note(out, node, number, input);
    if (before) before(number, input, machine);
  };
  if (engine_ != kEngineVersion && !options_.strict) {
    viewer.differs = [&](uint64_t number) { out.differs = out.differs.value_or(number); };
    viewer.unreadable = [&](uint64_t number, const Input& input, const Machine&) {
      out.differs = out.differs.value_or(number);
      out.unreadable = out.unreadable.value_or(number);
      note(out, node, number, input);
    };
  }
  out.inputs = play_tape(tape(node), run_.spec, node, viewer);
  return out;
}

std::string Recording::difference(NodeId node, const Played& played) const {
  return names_.node(node) + ": the states differ from input " + std::to_string(*played.differs) +
         " on: the protocol has changed since engine " + engine_;
}

std::vector<NodeId> Recording::nodes() const {
  std::vector<NodeId> out;
  for (NodeId node(0); std::filesystem::exists(tape(node)); ++node.value) out.push_back(node);
  if (!out.empty()) return out;
  throw InputError(tape(NodeId(0)), Problem{"", "is missing", "a folder of live --record", ""});
}

api::NodeState Recording::inspect(const std::string& node, std::optional<uint64_t> at,
                                  const Warn& warn) const {
  api::NodeState state;
  state.node = api::parse_node("--state", node, names_.groups());
  const Played played = play(state.node);
  const uint64_t readable = played.unreadable.value_or(played.inputs);
  state.event = at.value_or(readable - 1);
  if (state.event >= played.inputs) {
    throw InputError("--at", Problem{"", node + " has no such input",
                                     "fewer than " + std::to_string(played.inputs), ""});
  }
  if (state.event >= readable) {
    throw InputError("--at", Problem{"", "this engine cannot compute the state at that input",
                                     "fewer than " + std::to_string(readable),
                                     "use engine " + engine_ + ", or --verbose for the inputs"});
  }
  if (played.differs && *played.differs <= state.event) {
    warn({difference(state.node, played) +
          "; this is the state that the current protocol computes from the inputs"});
  }
  TapeViewer viewer;
  viewer.before = [&](uint64_t number, const Input& input, const Machine& machine) {
    if (number != state.event || input.kind == InputKind::start) return;
    state.before = state_json_of(machine);
    state.named_before = state_json_of(machine, JsonUse::text);
  };
  viewer.after = [&](uint64_t number, const Input& input, const Machine& machine) {
    if (number != state.event) return;
    state.now = state_json_of(machine);
    state.named_now = state_json_of(machine, JsonUse::text);
    state.time = {input.now.ns};
    state.step = {taped_event(input, state.node, number)};
  };
  play(state.node, viewer);
  return state;
}

void save_for_replay(const std::string& folder, const Scenario& scenario, uint64_t seed) {
  const auto save = [](const std::string& path, const std::string& text) {
    OutputFile file("--record", path);
    file.write(text);
    file.close();
  };
  Value tree = scenario.tree;
  tree.set("seed", Value::string(std::to_string(seed)));
  save(recorded_scenario(folder), portable_text(tree, recorded_scenario(folder)));
  save(engine_file(folder), std::string(kEngineVersion) + "\n");
}

}  // namespace ordain::live
