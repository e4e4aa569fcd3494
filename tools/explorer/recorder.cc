#include "tools/explorer/recorder.h"

#include <algorithm>
#include <set>

#include "sim/core/vector_clock.h"
#include "sim/scenario/prepared_run.h"
#include "tools/api/text_delta.h"
#include "tools/explorer/answers.h"
#include "tools/explorer/catalogue.h"
#include "tools/explorer/cuts_in_force.h"
#include "tools/explorer/exact_numbers.h"

namespace ordain::explorer {
namespace {

constexpr size_t kLeastEventBytes = 100;
constexpr size_t kBodiesPerRecording = 200;  // a larger share leaves a message without its body
constexpr size_t kComparedPerByte = 32;      // bounds the time for large states that change little
constexpr uint32_t kInspectedSteps = 500;    // the last ones, which have the variables of programs

// The steps of a run after `first`, and the states before them. Step 0 has its events, too.
class RecordedSteps {
 public:
  RecordedSteps(OpenedRun& run, uint32_t first, size_t most_bytes)
      : run_(run), first_(first), most_bytes_(most_bytes), nodes_(run.nodes()) {
    run.timeline().replay(first, run.timeline().steps(), [&](const World& world, uint32_t step) {
      if (!fits()) return;
      take(world, step);
      taken_ = step - first;
    });
  }

  bool fits() const { return bytes_ <= most_bytes_ && compared_ <= most_bytes_ * kComparedPerByte; }
  uint32_t taken() const { return taken_; }  // steps until it was full
  uint64_t first_event() const { return first_event_; }

  // Returns members of a JSON object.
  std::string members() const {
    return "\"first_step\":" + std::to_string(first_) +
           ",\"first_event\":" + std::to_string(first_event_) +
           ",\"start_ns\":" + std::to_string(start_.ns) +
           ",\"omitted\":" + std::to_string(omitted_) + ",\"events\":[" + events_ +
           "],\"states\":[" + states_ + "],\"cuts\":[" + cuts_ + "],\"truth\":[" + truth_ + "]";
  }

 private:
  void take(const World& world, uint32_t step) {
    const bool before_first = step == first_ && step > 0;
    if (before_first) {
      first_event_ = world.trace().count();
      start_ = world.now();
    }
    std::set<NodeId> touched;
    bool everything = step == first_ || step + kInspectedSteps == run_.timeline().steps();
    for (const TraceEvent& event : world.trace().events()) {
      if (!before_first && fits()) take_event(event, step);
      if (event.node.valid()) touched.insert(event.node);
      everything |= !is_node_event(event.kind) && !is_message_event(event.kind);
    }
    if (everything) {
      for (NodeId node(0); node.value < run_.nodes(); ++node.value) touched.insert(node);
      take_cuts(world, step);
    }
    for (const NodeId node : touched) take_node(world, node, step);
    if (run_.truth().seek(step) || step == first_) take_truth(step);
  }

  void take_event(TraceEvent event, uint32_t step) {
    const uint32_t pair = run_.columns().pairs()[event.number];
    std::string text;
    write_event(event, run_.names(), step, pair, text);
    if (text.size() > most_bytes_ / kBodiesPerRecording && is_message_event(event.kind) &&
        event.payload) {
      const std::string type = to_json(event.payload.name());
      event.payload = {};
      write_event(event, run_.names(), step, pair, text.erase());
      text.insert(1, "\"type\":" + type + ",");
      ++omitted_;
    }
    if (event.kind == EventKind::operation) bytes_ += text.size();  // the history repeats it
    append(text, events_);
  }

  void take_node(const World& world, NodeId node, uint32_t step) {
    std::string now;
    const bool is_late = step + kInspectedSteps >= run_.timeline().steps();
    write_node(world, node, run_, now, JsonUse::data,
               is_late ? ProgramDetail::shown : ProgramDetail::omitted);
    compared_ += now.size();
    if (now.size() > most_bytes_ / 4 / run_.nodes()) {
      now.erase(now.find(",\"state\":")).append(R"(,"state":{"state":"too large to record"}})");
      ++omitted_;
    }
    spell_out_big_numbers(now);
    if (now == nodes_[node.value]) return;
    std::string text = "[" + std::to_string(step) + "," + std::to_string(node.value) + ",";
    JsonWriter out(text);
    write_delta(nodes_[node.value], now, out);
    append(text + "]", states_);
    nodes_[node.value] = std::move(now);
  }

  void take_truth(uint32_t step) {
    std::string now;
    run_.truth().write(now);
    compared_ += now.size();
    spell_out_big_numbers(now);
    std::string text = "[" + std::to_string(step) + ",";
    JsonWriter out(text);
    write_delta(last_truth_, now, out);
    append(text + "]", truth_);
    last_truth_ = std::move(now);
  }

  void take_cuts(const World& world, uint32_t step) {
    const EverybodysNames names(run_.names());
    std::string now;
    JsonWriter out(now, &names);
    write_cuts(world.network(), world.size(), out);
    write_reach(world.network(), world.groups(), out);
    if (now != last_cuts_) append("[" + std::to_string(step) + "," + now + "]", cuts_);
    last_cuts_ = std::move(now);
  }

  void append(const std::string& item, std::string& list) {
    if (!list.empty()) list += ',';
    list += item;
    // In HTML, each '<' takes six bytes.
    bytes_ += item.size() + 1 + 5 * static_cast<size_t>(std::count(item.begin(), item.end(), '<'));
  }

  OpenedRun& run_;
  uint32_t first_;
  size_t most_bytes_;
  std::vector<std::string> nodes_;  // as last written
  std::string last_cuts_, last_truth_;
  std::string events_, states_, cuts_, truth_;  // items of JSON arrays
  size_t bytes_ = 0, compared_ = 0, omitted_ = 0;
  uint32_t taken_ = 0;
  uint64_t first_event_ = 0;
  Time start_;
};

}  // namespace

std::string record_run(const Scenario& scenario, uint64_t seed, const Registry& registry,
                       size_t most_bytes) {
  OpenedRun run(prepare_run(scenario, registry, seed).scenario, seed, registry,
                MessageFates::kNone - 1);
  const uint32_t last = run.timeline().steps();
  const size_t events = run.columns().size();
  uint32_t kept = last - run.step_of(events - std::min(events, most_bytes / kLeastEventBytes));
  for (;;) {
    const uint32_t first = last - kept;
    const RecordedSteps steps(run, first, most_bytes);
    if (!steps.fits() && kept > 0) {
      kept = std::max(kept / 2, steps.taken() / 10 * 9);
      continue;
    }
    std::string out = "{" + steps.members();
    write_opened(run, out += ",\"opened\":");
    write_story(run, out += ",\"story\":", first == 0 ? 0 : first + 1);
    write_history(run, out += ",\"history\":", steps.first_event());
    write_catalogue(registry, out += ",\"catalogue\":");
    spell_out_big_numbers(out += '}');
    return out;
  }
}

}  // namespace ordain::explorer
