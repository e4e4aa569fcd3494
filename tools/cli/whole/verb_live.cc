// `ordain live SCENARIO`: the same nodes as real processes.
#include <ordain/load.h>
#include <unistd.h>

#include <filesystem>
#include <optional>
#include <random>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/platform/platform.h"
#include "sim/scenario/faults/byzantine_text.h"
#include "tools/api/requests.h"
#include "tools/cli/options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/progress.h"
#include "tools/cli/run_outputs.h"
#include "tools/cli/run_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/whole/entry.h"
#include "tools/cli/whole/live_replay.h"
#include "tools/cli/whole/live_watch.h"
#include "tools/explorer/by_hand.h"
#include "tools/files/path_claims.h"
#include "tools/live/be_node.h"
#include "tools/live/live.h"
#include "tools/process/interrupt.h"
#include "tools/process/temporary_folder.h"

namespace ordain::cli {
namespace {

constexpr const char* kLiveNotes =
    R"(The nodes run the same code as in simulation, as processes on this machine that
communicate over TCP and store their state in files. Live mode is for testing,
not for production. Killing a process does not test fsync, because its writes
stay in the page cache. To test fsync, use `ordain run` with disk faults.

Exit status: 0 passed (ended as the scenario expects), 1 failed, 2 bad input,
4 undecided, 130 interrupted.)";

// Claims and creates the folder of a recording, which must be empty.
void make_record_folder(const std::string& path) {
  claim_output_folder("--record", path);
  require_outside_inputs("--record", path + "/scenario.json");
  for (const std::filesystem::path& file : claimed_outputs_in(path)) {
    const bool of_a_node = file.extension() == ".journal" || file.extension() == ".tape";
    if (of_a_node) claim_output("--record", file.string());
  }
  std::error_code error;
  std::filesystem::create_directories(path, error);
  if (!error && std::filesystem::is_empty(path, error) && !error) return;
  const std::string cause = error ? error.message() : "it is not empty";
  throw InputError(
      "--record", Problem{"", path + " cannot be used: " + cause, "use a new or empty folder", ""});
}

constexpr const char* kWhyProgramsAreNotLive =
    "a program runs only in virtual time; use `run` or `test` with --bin, or Maelstrom itself";

struct LiveCommand : Command {
  RunOutputOptions files;
  LiveWatchOptions watch;
  std::string as;
  std::string record;
  bool by_hand = false;
};

class LiveJob : public JobOf<LiveCommand> {
 public:
  LiveJob(LiveCommand& parsed, Printer& to);

 private:
  Report execute() override;
  live::Hand hand(explorer::ByHand& faults) const;

  ScenarioOptions repeatable_;
  Scenario loaded_;
  uint64_t seed_ = 0;
};

// Each node reads the scenario as this process did.
std::vector<std::string> node_command(const ScenarioOptions& scenario, const std::string& node,
                                      uint64_t drawn) {
  std::vector<std::string> out{"ordain", "live", "--as", node, "--seed", std::to_string(drawn)};
  for (const Argument& each : api::request_arguments(scenario.request))
    out.insert(out.end(), {each.option, *each.value});
  for (const std::string& input : scenario.inputs) out.push_back("--input=" + input);
  out.push_back((scenario.path.starts_with('-') ? "./" : "") + scenario.path);
  return out;
}

constexpr const char* kTypedForms =
    R"(Type one fault per line, such as `crash leader`, `restart crashed`, `heal`,
`partition {"isolate": "n3"}` or `{"pause": "leader", "for": "2s"}`.
End the input (Ctrl-D) to stop the run.
)";

void answer_typed_line(Printer& printer, const std::string& level, const std::string& line,
                       const std::string& text) {
  printer.note(message_lines(stderr, level + ": ", "`" + shortened(line, 80) + "`: " + text));
}

// What cannot be done is told, and the run goes on.
std::optional<FaultRule> read_typed_line(Printer& printer, explorer::ByHand& faults,
                                         const std::string& line, Time now) {
  if (line.empty()) return std::nullopt;
  try {
    FaultRule fault = faults.strike(line, now);
    for (const std::string& remark : faults.remarks())
      answer_typed_line(printer, "warning", line, remark);
    return fault;
  } catch (const InputError& error) {
    for (const Problem& problem : error.problems())
      answer_typed_line(printer, "error", line, problem.text());
    printer.note(kTypedForms);
    return std::nullopt;
  }
}

live::Hand LiveJob::hand(explorer::ByHand& faults) const {
  if (!command.by_hand) return {};
  live::Hand out;
  out.lines = STDIN_FILENO;
  out.fault = [this, &faults](const std::string& line, Time now) {
    return read_typed_line(printer, faults, std::string(trim_white_space(line)), now);
  };
  if (!output.quiet)
    out.ready = [this] { printer.note(std::string("The nodes are running.\n") + kTypedForms); };
  out.changed_nothing = [this](const std::string& line, const std::string& why) {
    answer_typed_line(printer, "warning", line, "this changed nothing: " + why);
  };
  out.exceeded_max_down = [this, &faults](const std::string& line) {
    if (!faults.lift_max_down()) return;
    answer_typed_line(
        printer, "warning", line,
        "this exceeds \"max_down\", so the command that reproduces the run lifts that "
        "limit for all faults");
  };
  return out;
}

Report LiveJob::execute() {
  if (!command.as.empty()) return {live::be_node(loaded_, builtin_registry())};
  catch_all_signals();
  const Stopwatch stopwatch;
  const Scenario& loaded = loaded_;
  const std::string& record = command.record;
  const Names names(make_cast(api::prepare(builtin_registry(), loaded).spec));
  if (!command.watch.feed.empty()) claim_output("--feed", command.watch.feed);
  RunOutputs written(*this, command.files, loaded);
  refuse_byzantine(loaded, "live mode");  // before any file is replaced
  std::optional<TemporaryFolder> temporary;
  if (record.empty()) {
    temporary.emplace("live");
  } else {
    make_record_folder(record);
  }
  LiveWatch watching(loaded, names, command.watch, *this);  // empties the feed, so it comes last
  if (!record.empty()) save_for_replay(record, loaded, seed_);
  explorer::ByHand faults(loaded, builtin_registry());

  live::LiveOptions options;
  options.command = [&](const std::string& node) { return node_command(repeatable_, node, seed_); };
  options.folder = temporary ? temporary->path().string() : record;
  options.records = !record.empty();
  options.tells_all = written.wants_events();
  options.judge.keep_history = written.wants_history();
  options.stopped = interrupted;
  options.hand = hand(faults);
  watching.attach(options);
  options.judge.see = [&, print = options.judge.see](const TraceEvent& event) {
    written.take(event, names);
    print(event);
  };
  if (!output.quiet) printer.stream(header_text(loaded, std::to_string(seed_), palette));
  const live::LiveResult real = live::run_live(loaded, builtin_registry(), seed_, options);
  const bool in_memory = platform::is_in_memory(options.folder);
  temporary.reset();
  catch_interrupts();  // nothing is left to clean up, so a second Ctrl-C may end the program
  const RunResult& result = real.run;
  watching.finish(result.virtual_time);
  output_errors.attempt([&] { written.write_data(loaded, result, names); });

  CommandLine again = suggest("live", repeatable_, loaded, {{"--seed", std::to_string(seed_)}});
  for (const std::string& fault : faults.settings()) again = again.with("--set", fault);
  RunReport shown{registry, loaded, result, names, false, again.text()};
  shown.live = true;
  shown.by_hand = faults.settings();
  shown.fdatasyncs = real.writes;
  shown.state_in_memory = in_memory;
  const int64_t wall_ms = stopwatch.ms();
  std::optional<Prediction> prediction;
  if (const std::optional<Reality> reality = watching.reality(real); reality && !interrupted()) {
    shown.prediction = &prediction.emplace(faults.scenario(), seed_, *reality, output.quiet);
  }
  if (interrupted()) shown.conclusion.add(api::interruption());
  Report out = make_report(shown, output, wall_ms);
  out.saves.push_back(written.page_of_plots(loaded, result));
  return out;
}

LiveJob::LiveJob(LiveCommand& parsed, Printer& to) : JobOf(parsed, to) {
  for (const Protocol& protocol : builtin_registry().protocols()) {
    if (protocol.runs_programs)
      make_unusable(registry, protocol, {"", kWhyProgramsAreNotLive, "", ""});
  }
  const ScenarioOptions& source = command.scenario;
  Scenario loaded = command.as.empty()
                        ? load(source)
                        : api::load_request(registry, source.path, source.request, source.inputs);
  if (!loaded.buggify.zero()) {  // a seed of a swarm may lack what the swarm samples
    throw InputError(loaded.source, Problem{"/buggify", "live mode does not support BUGGIFY points",
                                            "", "use `run` or `fuzz`, or add --set buggify=0"});
  }
  // The nodes cannot read this process's pipes, so all of them use a copy.
  repeatable_ = source.repeatable(loaded);
  if (repeatable_.path != source.path) loaded = api::load_request(registry, repeatable_.path, {});
  seed_ = command.seed.value_or(loaded.seed);
  loaded_ = api::prepare(builtin_registry(), loaded, seed_).scenario;
  std::vector<std::string> named;
  if (const Value* list = loaded_.tree.find("properties")) {
    for (const Value& item : list->items) named.push_back(item.text);
  }
  named.push_back(loaded_.expect.violates);
  for (ScenarioGroup& group : loaded_.groups) {
    for (const PropertyEntry& property : builtin_registry().find(group.protocol)->properties) {
      if (property.needs_simulator && !is_listed(property.name, named))
        std::erase(group.properties, property.name);
    }
  }
}

}  // namespace

void add_live_verb(Parser& parser) {
  auto [verb, command] = parser.add<LiveJob>("live", "Run and check the nodes as real processes");
  verb.footer(kLiveNotes);
  add_scenario_options(verb, command.scenario, "SCENARIO", "the scenario file");
  add_seed_option(verb, command, "the scenario's seed");
  verb.add_flag("--verbose,-v", command.watch.verbose, "print every event");
  verb.add_flag("--compare", command.watch.compare,
                "compare elections, latencies and outages with simulated runs");
  verb.add_option("--record", command.record, "record each node's inputs, for `ordain replay`")
      ->option_text("FOLDER");
  verb.add_flag("--by-hand", command.by_hand,
                "inject faults from standard input, one per line, such as `crash leader`; the run "
                "stops early if the input ends");
  verb.add_option("--feed", command.watch.feed,
                  "stream events to this file, one JSON object per line")
      ->option_text("FILE");
  verb.add_option("--as", command.as)->group("");  // a node's own process
  add_run_output_options(verb, command.files);
  verb.remove_option(verb.get_option("--save-repro"));
  add_output_options(verb, command.output);
}

}  // namespace ordain::cli
