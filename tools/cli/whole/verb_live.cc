#include "tools/cli/whole/verb_live.h"

#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <random>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/platform/platform.h"
#include "sim/scenario/faults/byzantine_text.h"
#include "sim/scenario/newer_properties.h"
#include "tools/api/requests.h"
#include "tools/cli/options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/output_errors.h"
#include "tools/cli/run_outputs.h"
#include "tools/cli/run_report.h"
#include "tools/cli/scenario_files.h"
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

struct LiveVerb {
  ScenarioOptions scenario;
  RunOutputOptions files;
  OutputOptions output;
  LiveWatchOptions watch;
  std::string seed;
  std::string as;
  std::string record;
  bool by_hand = false;

  int execute() const;

 private:
  live::Hand hand(explorer::ByHand& faults) const;
  int play(const ScenarioOptions& repeatable, const Scenario& loaded, uint64_t drawn) const;
};

// Each node reads the scenario as this process did.
std::vector<std::string> node_command(const ScenarioOptions& scenario, const std::string& node,
                                      uint64_t drawn) {
  std::vector<std::string> out{"ordain", "live", "--as", node, "--seed", std::to_string(drawn)};
  for (const std::string& word : api::request_arguments(scenario.request)) out.push_back(word);
  for (const std::string& input : scenario.inputs) out.push_back("--input=" + input);
  out.push_back((scenario.path.starts_with('-') ? "./" : "") + scenario.path);
  return out;
}

void warn_of_omitted_faults(const Scenario& loaded) {
  if (!loaded.buggify.zero()) {
    warn(loaded, {{"/buggify", "BUGGIFY points do not fire in a live run", "", "use `run`"}});
  }
  refuse_byzantine(loaded, "live mode");  // only the default swarm's rule is left out
  if (!find_byzantine_fault(loaded.tree).empty()) {
    warn(loaded, {{"/swarm", "no server is Byzantine in a live run", "", "use `run` or `fuzz`"}});
  }
}

constexpr const char* kTypedForms =
    R"(Type one fault per line, such as `crash leader`, `restart crashed`, `heal`,
`partition {"isolate": "n3"}` or `{"pause": "leader", "for": "2s"}`.
End the input (Ctrl-D) to stop the run.
)";

void answer_typed_line(const char* level, const std::string& line, const std::string& text) {
  write_lines(stderr, level, "`" + shortened(line, 80) + "`: " + text);
}

// What cannot be done is told, and the run goes on.
std::optional<FaultRule> read_typed_line(explorer::ByHand& faults, const std::string& line,
                                         Time now) {
  if (line.empty()) return std::nullopt;
  try {
    FaultRule fault = faults.strike(line, now);
    for (const std::string& remark : faults.remarks()) answer_typed_line("warning", line, remark);
    return fault;
  } catch (const InputError& error) {
    for (const Problem& problem : error.problems())
      answer_typed_line("error", line, problem.text());
    write_to(stderr, kTypedForms);
    return std::nullopt;
  }
}

live::Hand LiveVerb::hand(explorer::ByHand& faults) const {
  if (!by_hand) return {};
  live::Hand out;
  out.lines = STDIN_FILENO;
  out.fault = [&faults](const std::string& line, Time now) {
    return read_typed_line(faults, std::string(trim_white_space(line)), now);
  };
  if (!output.quiet)
    out.ready = [] { write_to(stderr, std::string("The nodes are running.\n") + kTypedForms); };
  out.changed_nothing = [](const std::string& line, const std::string& why) {
    answer_typed_line("warning", line, "this changed nothing: " + why);
  };
  out.exceeded_max_down = [&faults](const std::string& line) {
    if (!faults.lift_max_down()) return;
    answer_typed_line(
        "warning", line,
        "this exceeds \"max_down\", so the command that reproduces the run lifts that "
        "limit for all faults");
  };
  return out;
}

int LiveVerb::play(const ScenarioOptions& repeatable, const Scenario& loaded,
                   uint64_t drawn) const {
  const auto start = std::chrono::steady_clock::now();
  const Names names(make_cast(api::prepare(builtin_registry(), loaded).spec));
  if (!watch.feed.empty()) claim_output("--feed", watch.feed);
  RunOutputs written(files, loaded);
  if (written.wants_repro()) {
    warn(loaded, {{"--save-repro", "a live run has no repro", "", "use --record FOLDER"}});
  }
  warn_of_omitted_faults(loaded);
  std::optional<TemporaryFolder> temporary;
  if (record.empty()) {
    temporary.emplace("live");
  } else {
    make_record_folder(record);
  }
  LiveWatch watching(loaded, names, watch, output);  // empties the feed, so it comes last
  if (!record.empty()) save_for_replay(record, loaded, drawn);
  explorer::ByHand faults(loaded, builtin_registry());

  live::LiveOptions options;
  options.command = [&](const std::string& node) { return node_command(repeatable, node, drawn); };
  options.folder = temporary ? temporary->path().string() : record;
  options.records = !record.empty();
  options.tells_all = written.wants_trace() || written.wants_events();
  options.judge.keep_trace = written.wants_trace();
  options.judge.keep_history = written.wants_history();
  options.stopped = interrupted;
  options.hand = hand(faults);
  watching.attach(options);
  options.judge.see = [&, print = options.judge.see](const TraceEvent& event) {
    written.take(event, names);
    print(event);
  };
  if (!output.quiet) write_to(output.people(), header_text(loaded, drawn, output.palette()));
  const live::LiveResult real = live::run_live(loaded, builtin_registry(), drawn, options);
  const bool in_memory = platform::is_in_memory(options.folder);
  temporary.reset();
  catch_interrupts();  // nothing is left to clean up, so a second Ctrl-C may end the program
  const RunResult& result = real.run;
  watching.finish(result.virtual_time);
  OutputErrors outputs;
  outputs.attempt([&] { written.write(loaded, result, names); });

  std::string again = repeatable.command("live", loaded, " --seed " + std::to_string(drawn));
  for (const std::string& fault : faults.settings()) again += " --set " + shell_word(fault);
  RunReport report{loaded, result, names, false, again};
  report.live = true;
  report.by_hand = faults.settings();
  report.fdatasyncs = real.writes;
  report.state_in_memory = in_memory;
  const auto spent = std::chrono::steady_clock::now() - start;
  std::optional<Prediction> prediction;
  if (const std::optional<Reality> reality = watching.reality(real); reality && !interrupted()) {
    report.prediction = &prediction.emplace(faults.scenario(), drawn, *reality, output.quiet);
  }
  if (interrupted()) report.conclusion.add(api::interruption());
  cli::tell(report, output, spent);
  outputs.throw_first();
  return static_cast<int>(report.conclusion.status());
}

int LiveVerb::execute() const {
  const BoundProgram none(kWhyProgramsAreNotLive);
  Scenario loaded = as.empty()
                        ? scenario.load()
                        : load_scenario_file(scenario.path, scenario.request, scenario.inputs);
  // The nodes cannot read this process's pipes, so all of them use a copy.
  const ScenarioOptions repeatable = scenario.repeatable(loaded);
  if (repeatable.path != scenario.path) loaded = load_scenario_file(repeatable.path);
  const uint64_t drawn = seed.empty() ? loaded.seed : parse_seed(seed);
  Scenario one = api::prepare(builtin_registry(), loaded, drawn).scenario;
  withhold_from_live_run(one, builtin_registry());
  if (!as.empty()) return live::be_node(one, builtin_registry());
  catch_all_signals();
  return play(repeatable, one, drawn);
}

}  // namespace

void add_live_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("live", "Run and check the nodes as real processes");
  verb->footer(kLiveNotes);
  auto options = std::make_shared<LiveVerb>();
  add_scenario_options(*verb, options->scenario, "SCENARIO", "the scenario file");
  add_seed_option(*verb, options->seed, "the scenario's seed");
  verb->add_flag("--verbose,-v", options->watch.verbose, "print every event");
  verb->add_flag("--compare", options->watch.compare,
                 "compare elections, latencies and outages with simulated runs");
  verb->add_option("--record", options->record, "record each node's inputs, for `ordain replay`")
      ->option_text("FOLDER");
  verb->add_flag("--by-hand", options->by_hand,
                 "inject faults from standard input, one per line, such as `crash leader`; the run "
                 "stops early if the input ends");
  verb->add_option("--feed", options->watch.feed,
                   "stream events to this file, one JSON object per line")
      ->option_text("FILE");
  verb->add_option("--as", options->as)->group("");  // a node's own process
  add_run_output_options(*verb, options->files);
  verb->get_option("--save-repro")
      ->description("writes nothing: a live run has no repro; use --record");
  refuse_program_option(*verb, kWhyProgramsAreNotLive);
  add_output_options(*verb, options->output);
  verb->callback([options, &status] { status = options->execute(); });
}

}  // namespace ordain::cli
