#include "tools/programs/harness_flags.h"

#include <ordain/load.h>
#include <unistd.h>

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/quirks/program_tests.h"
#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/typed_number.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/request/setting_names.h"
#include "sim/scenario/server_names.h"
#include "tools/files/read_file.h"
#include "tools/programs/job_span.h"
#include "tools/programs/nemesis.h"
#include "tools/programs/worker_faults.h"

namespace ordain::programs {
namespace {

constexpr uint64_t kDefaultNodeCount = 5;
// Without a delay, two nodes that answer each other would stop the virtual clock.
constexpr Duration kLeastLatency = microseconds(100);
constexpr Duration kRecoveryBound = seconds(60);

[[noreturn]] void refuse_flag(const std::string& flag, const std::string& text,
                              const std::string& expected, const std::string& suggestion = "") {
  throw InputError(flag, Problem{"", "\"" + text + "\" is not allowed", expected, suggestion});
}

// Splits "a, b" and Clojure's "#{:a :b}" into words.
std::vector<std::string> list_words(const std::vector<std::string>& lists) {
  constexpr const char* kSeparators = ", \t\r\n:#{}[]";
  const std::string text = join(lists, ",");
  std::vector<std::string> out;
  for (size_t at = 0; (at = text.find_first_not_of(kSeparators, at)) != std::string::npos;) {
    out.push_back(text.substr(at, text.find_first_of(kSeparators, at) - at));
    at += out.back().size();
  }
  return out;
}

void require_one_of(const std::string& flag, const std::string& word,
                    const std::vector<std::string>& known) {
  if (std::find(known.begin(), known.end(), word) != known.end()) return;
  refuse_flag(flag, word, "one of: " + join(known, ", "), did_you_mean(word, known));
}

// Reads a number of `unit`s, or a duration with a unit of its own.
Duration flag_duration(const std::string& flag, const std::string& text, const std::string& unit,
                       Duration least) {
  std::optional<Duration> out = parse_duration(text);
  if (!out) out = parse_duration(text + unit);
  if (out && *out >= least && *out <= kMaxDuration) return *out;
  refuse_flag(flag, text,
              std::string("a number of ") + (unit == "s" ? "seconds" : "milliseconds") + ", from " +
                  format_duration(least) + " to " + format_duration(kMaxDuration));
}

std::vector<std::string> numbered_nodes(uint64_t first, uint64_t count) {
  std::vector<std::string> out(count);
  for (std::string& name : out) name = "n" + std::to_string(first++);
  return out;
}

// As in Maelstrom, --node-count counts from n0, and the default nodes from n1.
std::vector<std::string> names_of_nodes(const TestFlags& flags, const Protocol& protocol) {
  if (!flags.node_count.empty()) {
    const uint64_t count = parse_count(flags.node_count).value_or(0);
    if (count >= 1 && count <= protocol.max_servers) return numbered_nodes(0, count);
    refuse_flag("--node-count", flags.node_count,
                "a whole number from 1 to " + std::to_string(protocol.max_servers));
  }
  std::vector<std::string> lists = flags.nodes;
  if (!flags.nodes_file.empty()) lists.push_back(read_text_file(flags.nodes_file, kMaxFileBytes));
  if (lists.empty()) return numbered_nodes(1, kDefaultNodeCount);
  std::vector<std::string> names = list_words(lists);
  if (names.empty() || (names.size() == 1 && parse_count(names.front()))) {
    refuse_flag("--nodes", join(names, ","), "a list of names, such as n0,n1,n2",
                "use --node-count for a number of nodes");
  }
  const std::string problem = problem_with_names(names, protocol.naming.services);
  if (problem.empty()) return names;
  throw InputError("--nodes", Problem{"", problem, "", "choose other names, or use --node-count"});
}

uint64_t count_of_clients(const std::string& text, uint64_t nodes) {
  const bool for_each_node = text.ends_with('n');
  const uint64_t count =
      parse_count(text.substr(0, text.size() - (for_each_node ? 1 : 0))).value_or(0);
  const uint64_t factor = for_each_node ? nodes : 1;
  if (count >= 1 && count <= kMaxClients / factor) return count * factor;
  refuse_flag("--concurrency", text,
              "a number of clients, such as 10, or 2n for two per node; from 1 to " +
                  std::to_string(kMaxClients) + " in all");
}

uint64_t count_of_operations(const std::string& rate, Duration time_limit) {
  const std::optional<Duration> parsed = parse_duration(rate + "s");  // as a fixed-point number
  if (!parsed || parsed->ns < 0 || rate.find_first_not_of("0123456789.eE+-") != std::string::npos) {
    refuse_flag("--rate", rate, "a number of requests per second, such as 5 or 0.5");
  }
  constexpr int64_t kScale = 1'000'000'000'000'000'000;
  const int128 count = (static_cast<int128>(parsed->ns) * time_limit.ns + kScale - 1) / kScale;
  if (count <= kMaxOperations) return static_cast<uint64_t>(count);
  refuse_flag("--rate", rate, "at most " + std::to_string(kMaxOperations) + " requests in a run",
              "lower --rate or --time-limit");
}

Value whole_number(uint64_t number) { return Value::number(std::to_string(number)); }

// Returns a JSON number if the text is one, and otherwise a string for the loader to read.
Value number_or_text(const std::string& text) {
  try {
    const Value value = read_json(text, "");
    if (value.is(Value::Kind::number)) return Value::number(value.text);
  } catch (const InputError&) {
  }
  return Value::string(text);
}

Value delay_of(const TestFlags& flags) {
  require_one_of("--latency-dist", flags.latency_dist, {"constant", "uniform", "exponential"});
  const Duration mean = flag_duration("--latency", flags.latency, "ms", Duration{});
  Value delay = duration_value(std::max(mean, kLeastLatency));
  if (mean > kLeastLatency && flags.latency_dist == "uniform") {
    delay = Value::object().with("uniform", range_value(kLeastLatency, mean * 2 - kLeastLatency));
  } else if (mean > kLeastLatency && flags.latency_dist == "exponential") {
    delay =
        Value::object().with("exponential", Value::object()
                                                .with("mean", duration_value(mean - kLeastLatency))
                                                .with("min", duration_value(kLeastLatency)));
  }
  return delay;
}

Value network_of(const TestFlags& flags) {
  // A client's link stays reliable when --set makes the network unreliable.
  Value links = Value::array();
  for (const char* end : {"from", "to"}) {
    links.items.push_back(Value::object()
                              .with(end, Value::string("clients"))
                              .with("delay", duration_value({}))
                              .with("loss", whole_number(0))
                              .with("duplicate", whole_number(0))
                              .with("corrupt", whole_number(0)));
  }
  return Value::object().with("delay", delay_of(flags)).with("links", std::move(links));
}

Value config_of(const TestFlags& flags, const std::vector<std::string>& names) {
  Value out = Value::object();
  if (flags.rules.has(quirk::first_workloads)) out.set("workload_version", whole_number(2));
  if (names != numbered_nodes(0, names.size())) out.set("node_names", Value::strings(names));
  if ((flags.workload == "kafka" || flags.workload.starts_with("txn-")) &&
      parse_count(flags.key_count) > uint64_t{16}) {
    refuse_flag("--key-count", flags.key_count, "at most 16 for this workload");
  }
  for (const auto& [key, text] : {std::pair{"rate", &flags.rate},
                                  {"topology", &flags.topology},
                                  {"availability", &flags.availability},
                                  {"key_count", &flags.key_count},
                                  {"max_txn_length", &flags.max_txn_length},
                                  {"max_writes_per_key", &flags.max_writes_per_key}}) {
    if (!text->empty()) out.set(key, number_or_text(*text));
  }
  if (!flags.consistency_models.empty()) {
    out.set("consistency_models", Value::strings(list_words(flags.consistency_models)));
  }
  // Maelstrom's lin-kv clients wait for ten latencies, and at least one second. So do all clients
  // if servers crash, or a short test would send no request to a restarted server.
  const FaultSelection faults = selected_faults(flags, nullptr);
  const Duration timeout = flag_duration("--latency", flags.latency, "ms", Duration{}) * 10;
  if (faults.has_any({NemesisKind::process_kill, NemesisKind::power_loss, NemesisKind::disk_error,
                      NemesisKind::disk_full, NemesisKind::disk_stuck, NemesisKind::bitflip,
                      NemesisKind::truncate, NemesisKind::wipe}) ||
      !flags.state.stored.empty() || (flags.workload == "lin-kv" && timeout > seconds(1))) {
    out.set("timeout", duration_value(std::max(timeout, seconds(1))));
  }
  return out;
}

// The limit on events allows a node to flood each request to all others and to wake up every
// millisecond, with a log line for each message.
Value limits_of(uint64_t nodes, uint64_t operations, Duration time_limit) {
  const auto span = static_cast<uint64_t>((time_limit + seconds(30)).ns / seconds(1).ns);
  const uint64_t for_requests = operations * nodes * (nodes + 10) * 8;
  const uint64_t events = 100'000 + for_requests + nodes * span * 2500;
  return Value::object()
      .with("events", whole_number(std::min<uint64_t>(events, kMaxEvents)))
      .with("waiting", whole_number(std::min<uint64_t>(20'000 + for_requests / 8, 1'000'000)));
}

Nemesis nemesis_of(const TestFlags& flags, Duration time_limit, uint64_t nodes,
                   const ClusterDefaults* file = nullptr) {
  const Duration interval =
      flag_duration("--nemesis-interval", flags.nemesis_interval, "s", milliseconds(1));
  return {.faults = selected_faults(flags, file),
          .interval = interval,
          .time_limit = time_limit,
          .nodes = nodes,
          .cluster = file,
          .requires_availability = !flags.availability.empty(),
          .rules = flags.rules,
          .state = flags.state};
}

void warn_of_capped_interval(const Nemesis& nemesis, const Warn& warn) {
  if (nemesis.faults.has_only({NemesisKind::none}) || nemesis.interval <= nemesis.time_limit / 2)
    return;
  warn({"--nemesis-interval is limited to half of the time limit, " +
        format_duration(nemesis.time_limit / 2)});
}

Value test_tree(const Protocol& protocol, const TestFlags& flags, const Warn& warn) {
  require_one_of("--workload", flags.workload, names_of(protocol.workloads));
  const std::vector<std::string> names = names_of_nodes(flags, protocol);
  const uint64_t nodes = names.size();
  const Duration time_limit = flag_duration("--time-limit", flags.time_limit, "s", milliseconds(1));
  const uint64_t operations = count_of_operations(flags.rate, time_limit);
  // Other seeds get twice the measured start-up; clients wait for 50 ms in any case. Ten latencies
  // more let the nodes finish the exchanges that init has begun.
  const Duration start = milliseconds(std::max<int64_t>(flags.ready.ns / 500'000 - 50, 0)) +
                         flag_duration("--latency", flags.latency, "ms", Duration{}) * 10;
  Value tree =
      Value::object()
          .with("name", Value::string(flags.workload))
          .with("protocol", Value::string(protocol.name))
          .with("nodes", whole_number(nodes))
          .with("config", config_of(flags, names))
          .with("clients",
                Value::object()
                    .with("count", whole_number(count_of_clients(flags.concurrency, nodes)))
                    .with("workload", Value::string(flags.workload))
                    .with("operations", whole_number(operations)))
          .with("network", network_of(flags))
          .with("duration", duration_value(time_limit + start))
          .with("liveness", Value::object().with("bound", duration_value(kRecoveryBound)))
          .with("limits", limits_of(nodes, operations, time_limit));
  if (start.ns > 0) tree.find("clients")->set("start", duration_value(start));
  Nemesis nemesis = nemesis_of(flags, time_limit, nodes);
  if (flags.nemesis_interval != TestFlags{}.nemesis_interval)
    warn_of_capped_interval(nemesis, warn);
  nemesis.start = start;
  nemesis.adds_short_partitions = true;
  add_nemesis(tree, nemesis);
  return tree;
}

TestFlags with_cluster_defaults(TestFlags flags, const ClusterDefaults& file) {
  for (const auto& [flag, usual] :
       {std::pair{&flags.time_limit, format_duration(file.time_limit)},
        {&flags.latency, format_duration(file.latency)},
        {&flags.latency_dist, "uniform"},
        {&flags.nemesis_interval, format_duration(file.nemesis_interval)},
        {&flags.concurrency, std::to_string(file.clients)}}) {
    if (flag->empty()) *flag = usual;
  }
  if (flags.nemesis.empty()) flags.nemesis = file.nemesis;
  return flags;
}

void add_log_facts(Value& config, const Value& declarations, Duration start) {
  for (size_t i = 0; i < declarations.keys.size(); ++i) {
    config.set(declarations.keys[i].name, declarations.items[i]);
  }
  if (!declarations.keys.empty()) config.set("aim_from", duration_value(start));
  if (declarations.at_pointer("/facts/elected") != nullptr)
    config.set("leader_share", Value::string("50%"));
}

// A job's faults begin within its time without faults, and may last much longer.
void add_job_faults(Value& tree, const ClusterDefaults& file, Nemesis nemesis) {
  // On a shared machine, they also hit the worker that repeats a task.
  const Duration end =
      nemesis.start + nemesis.time_limit + kLongestJobFault * (file.shares_machine ? 2 : 1);
  const Duration recovery = file.recovery + seconds(nemesis.time_limit.ns / seconds(1).ns * 3);
  tree.set("duration", duration_value(end));
  tree.find("config")->set("faults_end", duration_value(end));
  tree.find("config")->set("recovery", duration_value(recovery));
  tree.find("liveness")->set("bound", duration_value(recovery + kRecoveryBound));
  tree.set("expect", Value::object().with("blocked", Value::boolean(true)));  // no operations
  if (file.job == ClusterDefaults::Job::untestable) nemesis.faults = {{}, TestSubject::cluster};
  file.shares_machine ? add_worker_faults(tree, nemesis) : add_nemesis(tree, nemesis);
}

// A lone command has no other node, and nothing would restart it, so only stalls and switches can
// test it. They go on until its time limit, which the nodes get as "recovery".
void add_command_faults(Value& tree, Nemesis nemesis, const FaultSelection& typed,
                        const std::string& source) {
  for (const SelectedFault& fault : typed.all()) {
    if (is_listed(fault.word, kFaultsOfCommand)) continue;
    refuse_flag(source, fault.word, "switch, stall, auto or none for a lone command",
                "to crash the job, declare its result with \"output\" in a cluster file; to test "
                "servers, give each its own line in a Procfile");
  }
  tree.find("config")->set("recovery", duration_value(nemesis.time_limit));
  tree.find("liveness")
      ->set("bound", duration_value(std::min(nemesis.time_limit + kRecoveryBound, kMaxDuration)));
  tree.set("expect", Value::object().with("blocked", Value::boolean(true)));  // no operations
  std::vector<std::string> words;
  if (nemesis.faults.has_any({NemesisKind::stall, NemesisKind::automatic}))
    words.emplace_back("stall");
  if (nemesis.faults.has(NemesisKind::thread_switch)) words.emplace_back("switch");
  if (words.empty()) words.emplace_back("none");
  nemesis.faults = {words, TestSubject::cluster, {}, FaultOption::faults};
  add_nemesis(tree, nemesis);
}

Value cluster_tree(const ClusterDefaults& file, const TestFlags& given, const Warn& warn) {
  const TestFlags flags = with_cluster_defaults(given, file);
  const Duration time_limit = flag_duration("--time-limit", flags.time_limit, "s", milliseconds(1));
  require_one_of("--faults-from", flags.faults_from, {"ready", "boot"});
  const bool has_job = file.job != ClusterDefaults::Job::none;
  // Other seeds may need a little longer than the measured one.
  const Duration ready = milliseconds(flags.ready.ns / 1'000'000 * 11 / 10 + 1);
  const Duration start = flags.faults_from == "boot"  ? Duration{}
                         : has_job                    ? flags.ready
                         : flags.ready > file.startup ? ready
                                                      : file.startup;
  const Value end = duration_value(start + time_limit);
  Value tree = Value::object().with("name", Value::string(file.name));
  if (!file.about.empty()) tree.set("about", Value::string(file.about));
  tree.set("protocol", Value::string("cluster"));
  tree.set("nodes", whole_number(file.servers));
  tree.set("config",
           Value::object().with("faults_end", end).with("recovery", duration_value(file.recovery)));
  if (!flags.availability.empty()) {
    tree.find("config")->set(
        "availability", number_or_text(flags.availability == "total" ? "1" : flags.availability));
  }
  if (file.file_system != FileSystem::ext4_or_xfs)
    tree.find("config")->set("file_system",
                             Value::string(std::string(enum_name(file.file_system))));
  if (!flags.date.empty()) tree.find("config")->set("date", Value::string(flags.date));
  // The scenario keeps it, so that a repro does not depend on who replays it.
  if (file.is_lone_command() && geteuid() != 0)
    tree.find("config")->set("unprivileged", Value::boolean(true));
  add_log_facts(*tree.find("config"), file.declarations, start);
  const uint64_t clients =
      has_job && given.concurrency.empty() ? 0 : count_of_clients(flags.concurrency, file.servers);
  tree.set("clients", Value::object().with("count", whole_number(clients)));
  // As in a local network, packets do not overtake each other.
  tree.set("network",
           Value::object().with("delay", delay_of(flags)).with("fifo", Value::boolean(true)));
  tree.set("duration", end);
  tree.set("liveness",
           Value::object().with("bound", duration_value(file.recovery + kRecoveryBound)));
  Nemesis nemesis = nemesis_of(flags, time_limit, file.servers, &file);
  if (!given.nemesis_interval.empty()) warn_of_capped_interval(nemesis, warn);
  nemesis.start = start;
  if (file.is_lone_command()) {
    const FaultSelection typed(list_words(flags.nemesis), TestSubject::cluster,
                               defined_fault_words(file), flags.fault_option);
    add_command_faults(tree, nemesis, typed,
                       given.nemesis.empty() ? "the cluster file's \"nemesis\"" : typed.flag());
  } else {
    has_job ? add_job_faults(tree, file, nemesis) : add_nemesis(tree, nemesis);
  }
  return tree;
}

// Replaces a place in the generated scenario with the flag that set it.
Problem with_flag_as_place(Problem problem) {
  if (problem.option == "--set") return problem;
  const size_t pointer = problem.place.find('/');
  problem.place.erase(0, pointer);
  const std::vector<std::string> steps = pointer_steps(problem.place);
  if (steps.size() >= 2 && steps.front() == "config") {
    problem.place = "--" + steps[1];
    std::replace(problem.place.begin(), problem.place.end(), '_', '-');
  }
  return problem;
}

// The start-up comes before the time limit, so it shortens a test of the longest duration.
Value within_longest_run(Value tree) {
  for (Value* end : {tree.find("duration"), tree.find("config")->find("faults_end")}) {
    if (end != nullptr && parse_duration(end->text) > kMaxDuration)
      *end = duration_value(kMaxDuration);
  }
  return tree;
}

Scenario load_generated(const Registry& registry, const Value& tree,
                        const std::vector<std::string>& settings, const Warn& warn) {
  const std::string text = write_scenario(within_longest_run(tree));
  try {
    Scenario out = api::load_text(registry, text, {settings, {}, warn});
    out.source = "";
    return out;
  } catch (const InputError& error) {
    if (error.source() != "scenario.json") throw;
    std::vector<Problem> problems;
    for (const Problem& problem : error.problems()) problems.push_back(with_flag_as_place(problem));
    throw InputError("", std::move(problems));
  }
}

// Returns the words of --faults for those of --nemesis. Only a power loss shows what a failed
// sync has lost. A network that delays datagrams may also repeat them, but need not.
std::vector<std::string> translated_words(const FaultSelection& nemesis,
                                          const ClusterDefaults* file, FaultScope scope) {
  std::vector<std::string> out = nemesis.exact_words();
  const auto imply = [&](const char* word) {
    if (!is_listed(word, out)) out.emplace_back(word);
  };
  if (nemesis.has(NemesisKind::disk_error)) imply("crash");
  if (file == nullptr) return out;
  if (scope == FaultScope::allowed && nemesis.has(NemesisKind::delay)) imply("duplicate");
  // Some runs of a job must have only slow workers, so "auto" samples the kills that its file
  // lists.
  if (file->job != ClusterDefaults::Job::none && nemesis.has(NemesisKind::automatic) &&
      is_listed("process-kill", file->nemesis))
    std::erase(out, "kill");
  return out;
}

}  // namespace

FaultSelection selected_faults(const TestFlags& flags, const ClusterDefaults* file,
                               FaultScope scope) {
  const TestSubject subject = file != nullptr ? TestSubject::cluster : TestSubject::workload;
  const auto defined = file != nullptr ? defined_fault_words(*file) : std::vector<std::string>{};
  std::vector<std::string> words = list_words(flags.nemesis);
  if (flags.fault_option == FaultOption::faults) {
    if (words.empty()) words.emplace_back();  // an error
  } else if (!flags.rules.has(quirk::kills_unlike_maelstrom)) {
    words = translated_words({words, subject, defined, FaultOption::nemesis}, file, scope);
  } else {
    if (file == nullptr)
      std::ranges::replace(words, std::string("kill"), std::string("power-loss"));
    return {words, subject, defined, FaultOption::nemesis};
  }
  return {words, subject, defined, FaultOption::faults};
}

bool needs_stored_state(const TestFlags& flags, const ClusterDefaults* file) {
  return needs_stored_state(
      nemesis_of(file != nullptr ? with_cluster_defaults(flags, *file) : flags, {}, 0, file));
}

Scenario load_test_scenario(const Registry& registry, const TestFlags& flags,
                            const std::vector<std::string>& settings, const Warn& warn) {
  Scenario out =
      load_generated(registry, test_tree(*registry.find("maelstrom"), flags, warn), settings, warn);
  if (flags.rules.are_old() || !out.rules().are_old()) return out;
  TestFlags older = flags;  // a setting has selected the test of that engine
  older.rules = out.rules();
  return load_test_scenario(registry, older, settings, warn);
}

Value tree_without_faults(const ClusterDefaults& file) {
  TestFlags flags = flags_of_cluster_file();
  flags.nemesis = {"none"};
  return cluster_tree(file, flags, ignore_warning);
}

Scenario load_cluster_scenario(const Registry& registry, const ClusterDefaults& file,
                               const TestFlags& flags, const std::vector<std::string>& settings,
                               const Warn& warn) {
  constexpr uint64_t kSeedsPerBoot = 10;
  Value tree = cluster_tree(file, flags, warn);
  Value changed = tree;
  apply_setting_list(changed, resolve_setting_names(parse_settings(settings), tree, registry));
  const bool has_own_faults =
      write_value_inline(*changed.find("faults")) != write_value_inline(*tree.find("faults"));
  // The user's own rules may rely on their spacing.
  if (has_own_faults) tree.find("config")->erase("aim_from");
  // Faults before the clients start would be the same for all seeds of a shared boot. With skewed
  // clocks, no two boots are the same anyway.
  if (flags.faults_from == "ready" && !has_own_faults && changed.find("swarm") == nullptr &&
      changed.find("clocks") == nullptr && file.job == ClusterDefaults::Job::none) {
    tree.find("config")->set("seeds_per_boot", whole_number(kSeedsPerBoot));
  }
  Scenario out = load_generated(registry, tree, settings, warn);
  if (file.shares_machine) require_worker_faults(out);
  return out;
}

}  // namespace ordain::programs
