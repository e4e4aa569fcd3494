#include "protocols/cluster/check_command.h"

#include <utility>

#include "protocols/cluster/judge_history.h"
#include "protocols/cluster/known_failures.h"
#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/check/verdict/recording.h"
#include "sim/program/stderr_tail.h"
#include "sim/scenario/json_reader.h"

namespace ordain::cluster {
namespace {

using check::verdict::Recording, check::verdict::Ruling;

// Value::json() would turn a number such as 9.99 into a string.
std::string json_as_printed(const check::Value& value) {
  if (value.kind() == check::Value::Kind::Symbol) return std::string(value.text());
  if (!value.is_sequence() && !value.is_map()) return value.json();
  std::string out;
  for (size_t i = 0; i < value.items().size(); ++i) {
    if (i > 0) out += value.is_map() && i % 2 == 1 ? ':' : ',';
    out += json_as_printed(value.items()[i]);
  }
  return value.is_map() ? '{' + out + '}' : '[' + out + ']';
}

// `last` is the invocation again if the operation is still open.
std::string operation_as_json(size_t index, const OpRecord& first, const OpRecord& last,
                              uint32_t servers) {
  const check::NamedCall &call = *check::named_call(first.op), &end = *check::named_call(last.op);
  const OpPhase phase = last.op.phase;
  const char* type = phase == OpPhase::ok ? "ok" : phase == OpPhase::failed ? "fail" : "info";
  const std::string client = "c" + std::to_string(first.client.value - servers + 1);
  std::vector<check::Value> members;
  const auto add = [&](const char* key, const check::Value& value) {
    members.insert(members.end(), {key, value});
  };
  add("index", static_cast<int64_t>(index));
  add("client", client.c_str());
  add("f", call.f.c_str());
  add("key", call.key);
  add("value", call.value);
  add("type", type);
  add("result", phase == OpPhase::ok ? end.value : check::Value());
  add("error", end.error);
  add("final", check::Value::boolean(end.is_final));
  add("start", first.time.ns);
  add("end", phase == OpPhase::invoke ? check::Value() : last.time.ns);
  return json_as_printed(check::Value::map(std::move(members)));
}

struct CheckOutput {
  std::string printed{};
  std::string problem{};  // a predicate; empty: the command has exited with 0
  hosting::StderrTail log{};
};

// The runner limits the CPU time and the memory.
CheckOutput execute_check(ProgramLauncher& launcher, const ProgramStart& how) {
  constexpr size_t kMostCheckSteps = 10'000, kMostVerdictBytes = 1'000'000;
  auto [program, output] = launcher.start(how);
  CheckOutput out;
  for (size_t steps = 0;; ++steps, output = program->step({output.wake_at})) {
    for (const ProgramOutput::Piece& piece : output.pieces) out.printed += piece.text;
    const bool has_ended = output.end != ProgramEnd::running;
    out.log.take(output.log, has_ended);
    if (out.printed.size() > kMostVerdictBytes) {
      out.problem = "printed more than 1 MB";
    } else if (output.assertions.find("\"antithesis_assert\"") != std::string::npos) {
      out.problem = "made an assertion, but must print its verdict instead";
    } else if (has_ended) {
      if (output.exit_status != 0) out.problem = output.why_ended;
    } else if (output.wake_at == ProgramOutput::kNever || steps == kMostCheckSteps) {
      out.problem = "did not exit; it gets no input but the file history.json";
    } else {
      continue;
    }
    return out;
  }
}

// Returns nothing if the line is no verdict.
std::optional<Ruling> read_check_verdict(const std::string& line, size_t operations) {
  ordain::Value verdict;
  try {
    verdict = read_json(line, "");
  } catch (const InputError&) {
    return std::nullopt;
  }
  const auto member = [&](const char* key) {
    return verdict.find(key) != nullptr ? *verdict.find(key) : ordain::Value();
  };
  const ordain::Value valid = member("valid"), cited = member("operations");
  const std::string rule = shortened(member("rule").text, 200),
                    given = shortened(member("reason").text, 400),
                    reason = given.empty() ? "" : ": " + given;
  if (valid.text == "unknown") return Ruling::undecided("the check command is undecided" + reason);
  if (!valid.is(ordain::Value::Kind::boolean)) return std::nullopt;
  if (valid.flag) return Ruling{};
  Ruling out =
      Ruling::violation({}, rule,
                        "the history fails the " +
                            (rule.empty() ? "check command" : "rule " + to_json(rule)) + reason);
  // These do not date the violation, or the shrinker would cut off the rest of the history.
  for (const ordain::Value& item : cited.items) {
    const uint64_t index = parse_u64(item.text).value_or(operations);
    if (index < operations) out.related.push_back(static_cast<uint32_t>(index));
  }
  return out;
}

// Returns the lines that are not empty. An indented object, as jq prints it, counts as one.
std::vector<std::string> verdict_lines(const std::string& printed) {
  std::vector<std::string> out;
  std::string rest;
  bool is_open = false;
  for (const std::string& line : hosting::complete_lines(rest, printed + '\n')) {
    if (line.empty()) continue;
    if (!is_open) out.emplace_back();
    out.back() += line;
    is_open = is_open ? line != "}" : line == "{";
  }
  return out;
}

// Returns at least one ruling.
std::vector<Ruling> rulings_of_check(const CheckOutput& output, size_t operations) {
  constexpr size_t kMostVerdicts = 1000;
  const auto unusable = [&](const std::string& predicate) {
    const std::vector<std::string>& log = output.log.lines();
    return Ruling::undecided("the check command " + predicate +
                             (log.empty() ? "" : "; its last log line is " + to_json(log.back())));
  };
  const std::string form = R"(; it must print {"valid": true} or {"valid": false, "rule": "..."})";
  std::vector<Ruling> out;
  if (!output.problem.empty()) out.push_back(unusable(output.problem));
  for (const std::string& line : verdict_lines(output.printed)) {
    out.push_back(read_check_verdict(line, operations)
                      .value_or(unusable("printed " + to_json(shortened(line, 60)) + form)));
    if (out.size() == kMostVerdicts) {
      out.push_back(unusable("printed too many lines"));
      break;
    }
  }
  if (out.empty()) out.push_back(unusable("printed nothing" + form));
  return out;
}

}  // namespace

void run_check_command(const std::vector<OpRecord>& history, const Layout& layout, uint32_t servers,
                       EngineRules rules, Report& report) {
  Recording recording;
  for (const OpRecord& record : history) recording.add(record);
  std::vector<std::string> operations;
  for (const OpRecord& record : history) {
    if (record.op.phase != OpPhase::invoke) continue;
    const size_t index = operations.size();
    operations.push_back(operation_as_json(index, record, recording.last_record(index), servers));
  }
  const CheckOutput output = execute_check(
      *layout.launcher, {.files = {{"history.json", "[" + join(operations, ",\n") + "]\n"}},
                         .node = std::string(kCheckCommandId),
                         .rules = rules});
  for (const Ruling& ruling : rulings_of_check(output, operations.size())) {
    if (const auto known = find_known_failure(layout, ruling.signature)) {
      report.count_known_failure(layout.known_failures[known->entry]);
    } else {
      recording.report(ruling, kConsistent, report);
    }
  }
}

}  // namespace ordain::cluster
