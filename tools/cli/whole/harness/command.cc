#include "tools/cli/whole/harness/command.h"

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/systems.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/ignored_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/whole/entry.h"
#include "tools/cli/whole/harness/job.h"

namespace ordain::cli {
namespace {

constexpr const char* kTestExamples =
    R"(The program reads and writes Maelstrom's JSON messages on its standard streams.
A cluster file names real servers and their clients, and has its own defaults.
Without either, the words after -- are a command that passes if it exits with 0.
The same flags and seed give the same run. A failure is shrunk and saved for
`ordain replay`. The history, logs and plots are in store/latest; with --runs
they are those of the first failure, or else of the first seed.

Exit status: 0 passed, 1 failed, 2 bad input, 3 nondeterministic, 4 undecided,
130 interrupted.)";

std::string fault_choices() {
  const std::vector<std::string> common = fault_words(TestSubject::workload, true);
  std::vector<std::string> further = fault_words(TestSubject::cluster, true);
  for (const std::string& word : common) std::erase(further, word);
  return join(common, ", ") + "; with --cluster also " + join(further, ", ") +
         ". auto samples those that any correct server survives, and restarts one that stores its "
         "state";
}

// Jepsen's options for real machines.
constexpr const char* kIgnoredFlags =
    "--no-ssh --leave-db-running --logging-json --strict-host-key-checking";
constexpr const char* kIgnoredOptions = "--username --password --ssh-private-key";

void add_maelstrom_options(CLI::App& verb, programs::TestFlags& flags) {
  const auto value = [&](const char* name, std::string& target, const char* word,
                         const std::string& about) {
    verb.add_option(name, target, about + (target.empty() ? "" : "; default: " + target))
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeLast)
        ->group(kTestFlagsGroup)
        ->option_text(word);
  };
  const auto list = [&](const char* name, std::vector<std::string>& target, const char* word,
                        const char* about) {
    verb.add_option(name, target, about)
        ->allow_extra_args(false)
        ->group(kTestFlagsGroup)
        ->option_text(word);
  };
  value("--workload,-w", flags.workload, "NAME",
        "echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, txn-list-append, "
        "txn-rw-register or kafka");
  value("--node-count", flags.node_count, "N",
        "the number of nodes: n0, n1, ...; default: n1 to n5");
  list("--nodes,--node,-n", flags.nodes, "NAMES", "run one node for each name");
  value("--nodes-file", flags.nodes_file, "FILE", "run one node for each line");
  value("--time-limit", flags.time_limit, "SECONDS",
        "how long clients send, in virtual time; a lone command gets 900");
  value("--rate", flags.rate, "R", "requests per second, of all clients together");
  value("--concurrency", flags.concurrency, "N", "the number of clients; 2n means two per node");
  value("--latency", flags.latency, "MS", "the mean delay between servers, at least 0.1 ms");
  value("--latency-dist", flags.latency_dist, "KIND", "constant, uniform or exponential");
  add_fault_options(verb, flags.nemesis, flags.fault_option, fault_choices());
  for (const char* flag : {"--faults", "--nemesis"}) verb.get_option(flag)->group(kTestFlagsGroup);
  value("--nemesis-interval", flags.nemesis_interval, "SECONDS",
        "scales the length and spacing of faults; capped at half of the time limit");
  value("--faults-from", flags.faults_from, "WHEN",
        "when a cluster's faults and time limit begin: ready or boot");
  value("--date", flags.date, "DATE",
        "when a command or a cluster starts: now, 2030-01-31 or 2030-01-31T23:59:00Z; default: "
        "2025-06-15");
  value("--topology", flags.topology, "KIND",
        "for broadcast: grid (default), line, total, tree, tree2, tree3 or tree4");
  value("--availability", flags.availability, "SHARE",
        "the share of requests that must succeed: total, or 0 to 1");
  list("--consistency-models", flags.consistency_models, "LIST",
       "for transactions, with commas; default: strict-serializable");
  value("--key-count", flags.key_count, "N", "the number of keys in use at a time");
  value("--max-txn-length", flags.max_txn_length, "N", "operations per transaction; default: 4");
  value("--max-writes-per-key", flags.max_writes_per_key, "N",
        "writes before a key is retired; default: 16");
}

void add_repetition_options(CLI::App& verb, TestCommand& options) {
  add_seed_option(verb, options, "1");
  CLI::Option* runs = add_runs_option(verb, options.series);
  add_seeds_and_time_options(verb, options.series);
  verb.add_flag("--until-failure", options.until_failure, "stop --runs at the first failure");
  verb.add_option("--test-count", options.test_count, "the same as --runs N --until-failure")
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000}))
      ->excludes(runs, "--seeds")
      ->group("");
  add_jobs_option(verb, options.jobs);
  verb.add_option("--run-memory", options.run_memory_mb,
                  "the simulator's memory limit for each of --runs; default: 2048")
      ->check(CLI::Range(uint64_t{64}, uint64_t{1} << 20))
      ->option_text("MB");
  add_time(verb, "--run-time", options.run_time,
           "the simulator's CPU time for each of --runs; at least 10m");
  verb.add_flag("--verify", options.verify, "check determinism even if the run passes");
}

void add_result_options(CLI::App& verb, TestCommand& options) {
  add_why_option(verb, options.why);
  verb.add_flag("--log-stderr", options.log_stderr, "print the nodes' log lines");
  verb.add_flag("--log-net-send", options.log_net_send, "print each message when it is sent");
  verb.add_flag("--log-net-recv", options.log_net_recv, "print each message when it arrives");
  verb.add_option("--store", options.store, "keep results below this folder; default: store")
      ->option_text("FOLDER");
  verb.add_flag("--no-store", options.no_store, "write no results folder");
  verb.add_option("--save-scenario", options.saved_scenario,
                  "write the test as a scenario, for `run` and `fuzz`")
      ->option_text("FILE");
  add_run_output_options(verb, options.files);
  verb.remove_option(verb.get_option("--output"));
  options.repros.folder.clear();
  add_end_options(verb, options);
  verb.get_option("--out")->description("save repros here; default: the results folder");
}

void settle_flags_without_bin(TestCommand& options) {
  if (options.program.names_command()) {
    for (const std::string& name : options.scenario_flags) {
      if (is_listed(name, {"--time-limit", "--faults", "--nemesis", "--set", "--date"})) continue;
      refuse_options(options, name, "on a lone command",
                     "remove it, or name a Maelstrom node with --bin FILE");
    }
  }
  const std::string reason = "with --cluster";
  refuse_options(options, "--node-count --nodes --nodes-file", reason,
                 "set a role's \"count\" in the cluster file");
  refuse_options(options, "--consistency-models", reason,
                 "set the \"property\" of the cluster file's \"check\"");
  refuse_options(options,
                 "--workload --rate --topology --key-count --max-txn-length --max-writes-per-key",
                 reason, "the clients choose their operations; pass settings to them with --var");
  programs::TestFlags& flags = options.flags;
  for (const auto& [name, value] : {std::pair{"--time-limit", &flags.time_limit},
                                    {"--concurrency", &flags.concurrency},
                                    {"--latency", &flags.latency},
                                    {"--latency-dist", &flags.latency_dist},
                                    {"--nemesis-interval", &flags.nemesis_interval}}) {
    if (!options.has(name)) value->clear();
  }
}

}  // namespace

void add_test_verb(Parser& parser) {
  auto [verb, options] =
      parser.add<TestJob>("test", "Test a Maelstrom node, a server or a flaky test");
  verb.footer(kTestExamples);
  add_program_options(verb, options.program);
  verb.remove_option(verb.get_option("--driver"));
  add_maelstrom_options(verb, options.flags);
  verb.add_option("--set", options.settings,
                  "override a key of the scenario, such as /network/loss=5%; repeatable")
      ->allow_extra_args(false)
      ->group(kTestFlagsGroup)
      ->option_text("KEY=VALUE");
  for (const CLI::Option* option : verb.get_options()) {
    if (option->get_group() == kTestFlagsGroup)
      options.scenario_flags.push_back("--" + option->get_single_name());
  }
  verb.option_defaults()->group("Seeds and results");
  add_repetition_options(verb, options);
  add_result_options(verb, options);
  for (const std::string& name : listed_words(kIgnoredFlags)) verb.add_flag(name)->group("");
  for (const std::string& name : listed_words(kIgnoredOptions)) verb.add_option(name)->group("");
}

void settle_test_flags(TestCommand& options, Printer& printer) {
  if (!options.program.names_programs()) {
    throw InputError(
        "", Problem{"", "--bin, --cluster or a command is required", "", kHowToNameTestedProgram});
  }
  options.series.apply_seed_range(options.seed);
  if (options.program.bin.empty()) {
    settle_flags_without_bin(options);
  } else {
    refuse_options(options, "--faults-from --date", "with --bin");
  }
  for (const char* names : {kIgnoredFlags, kIgnoredOptions}) {
    for (const std::string& name : listed_words(names)) {
      if (options.has(name)) printer.warn({{name + " is ignored in a simulated cluster"}});
    }
  }
  if (options.test_count > 1) {
    options.series.runs = options.test_count;
    options.until_failure = true;
  }
}

}  // namespace ordain::cli
