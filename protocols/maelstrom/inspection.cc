#include "protocols/maelstrom/inspection.h"

#include <algorithm>
#include <limits>

#include "protocols/maelstrom/message.h"
#include "sim/base/error.h"
#include "sim/scenario/json_reader.h"

namespace ordain::maelstrom {
namespace {

constexpr std::string_view kStatePrefix = "ordain-state ";
constexpr size_t kLongestState = 1'000'000;
constexpr int kUrgentSignal = 23;  // Linux's SIGURG, which programs ignore by default
// A runtime may need time to switch threads. After the first steps, the disk no longer waits.
constexpr Duration kInspectionStep = milliseconds(5);
constexpr int kStepsBeforeDisk = 4, kMostInspectionSteps = 40;

std::string question_line(const std::string& node, Question question) {
  Value body = Value::object()
                   .with("type", Value::string("ordain_inspect"))
                   .with("msg_id", Value::number(int64_t{1}))
                   .with("variables", Value::boolean(question == Question::timers_and_variables));
  return Message(kIntroducer, node, std::move(body)).input_line(0);
}

// The answer may follow an unfinished line of the program's log.
std::optional<std::string> state_line_in(const std::string& log) {
  const size_t prefix = log.find(kStatePrefix), end = log.find('\n', prefix);
  if (end == std::string::npos) return std::nullopt;
  const size_t begin = prefix + kStatePrefix.size();
  return log.substr(begin, end - begin);
}

Duration timer_duration(const Value& timer, std::string_view key) {
  constexpr int64_t kLongest = seconds(1'000'000).ns;
  return {std::clamp(integer_of(member(timer, key)).value_or(kLongest), -kLongest, kLongest)};
}

void read_state_line(const std::string& line, LocalTime now, Inspection& out) {
  if (line.size() > kLongestState) {
    out.failure = "answered with more than 1 MB";
    return;
  }
  try {
    const Value state = read_json(line, "state");
    out.variables = member(state, "variables");
    std::vector<ProgramTimer>& timers = out.timers.emplace();
    for (const Value& timer : member(state, "timers").items) {
      timers.push_back({member(timer, "name").text, now + timer_duration(timer, "left_ns"),
                        timer_duration(timer, "length_ns")});
    }
    std::stable_sort(timers.begin(), timers.end(),
                     [](const ProgramTimer& a, const ProgramTimer& b) { return a.name < b.name; });
  } catch (const InputError& error) {
    out.failure = "answered with invalid JSON (" + error.problems().front().message + ")";
  }
}

}  // namespace

std::vector<std::string> Inspection::timer_names() const {
  std::vector<std::string> out;
  if (!timers) return out;
  for (const ProgramTimer& timer : *timers) out.push_back(timer.name);
  return out;
}

Inspection inspect_program(const hosting::SteppedProgram& program, const std::string& node,
                           Question question) {
  Inspection out;
  auto [copy, input] = program.scratch_copy();
  if (!copy) return out;
  input.text = question_line(node, question);
  std::string log;
  for (int step = 0; step < kMostInspectionSteps; ++step) {
    const ProgramOutput output = copy->step(input);
    if (step == 0) out.is_busy = output.is_busy;
    if (const std::optional<std::string> line = state_line_in(log += output.log)) {
      read_state_line(*line, {input.now - ProgramLauncher::kHeadStart + input.wall_offset}, out);
      return out;
    }
    if (output.end != ProgramEnd::running) {
      out.reached_limit = output.end > ProgramEnd::killed;
      out.failure = out.reached_limit ? "needed too much time or memory" : output.why_ended;
      return out;
    }
    if (log.size() > kLongestState || (out.is_busy && question == Question::timers)) break;
    input.text.clear();
    input.signal = step == 0 && out.is_busy ? kUrgentSignal : 0;
    input.now += kInspectionStep.ns;
    if (step < kStepsBeforeDisk) continue;
    input.syncs_done = std::numeric_limits<uint64_t>::max();
    input.passes_crash_point = true;
  }
  out.failure = "did not answer";
  return out;
}

}  // namespace ordain::maelstrom
