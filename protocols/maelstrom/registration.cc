#include "protocols/maelstrom/registration.h"

#include <algorithm>

#include "protocols/maelstrom/actions.h"
#include "protocols/maelstrom/client.h"
#include "protocols/maelstrom/driver.h"
#include "protocols/maelstrom/driver_rules.h"
#include "protocols/maelstrom/properties.h"
#include "protocols/maelstrom/server.h"
#include "protocols/maelstrom/server_table.h"
#include "protocols/maelstrom/service.h"
#include "protocols/maelstrom/statistics.h"
#include "protocols/maelstrom/topology.h"
#include "sim/base/decimal.h"
#include "sim/base/quirks/program_host.h"
#include "sim/base/quirks/program_tests.h"
#include "sim/base/strings.h"
#include "sim/check/verdict/check_isolation.h"
#include "sim/program/bound_properties.h"
#include "sim/program/declared_invariant.h"
#include "sim/program/limits_table.h"
#include "sim/scenario/faults/common_tolerance.h"
#include "sim/scenario/server_names.h"
#include "sim/scenario/story/program_actions.h"
#include "sim/story/story.h"

namespace ordain {
namespace maelstrom {

// The spellings of two settings.
struct RateText {
  int64_t value = 0;
};
struct AvailabilityText {
  Ratio value;
};

}  // namespace maelstrom

template <>
struct Codec<maelstrom::RateText> {
  static constexpr int64_t kMost = 1'000'000;

  static void read(const At& at, maelstrom::RateText& out, const Limits&, Reading& reading) {
    const std::optional<FixedPoint> rate =
        at.value.is(Value::Kind::number) ? parse_fixed_point(at.value.text, 3) : std::nullopt;
    if (!rate || rate->value < (rate->exact ? 0 : 1) || rate->value > kMost * 1000) {
      return reading.expected(at, "0, or a number from 0.001 to " + std::to_string(kMost));
    }
    out.value = rate->value;
  }
  static Value write(maelstrom::RateText rate) {
    const std::string whole = std::to_string(rate.value / 1000);
    const int64_t thousandths = rate.value % 1000;
    return Value::number(
        thousandths == 0 ? whole : whole + '.' + std::to_string(1000 + thousandths).substr(1));
  }
  static Value schema(const Limits&) {
    return Value::object()
        .with("type", Value::string("number"))
        .with("minimum", Value::number(0))
        .with("maximum", Value::number(kMost));
  }
  static std::string words() { return "number"; }
};

template <>
struct Codec<maelstrom::AvailabilityText> {
  static void read(const At& at, maelstrom::AvailabilityText& out, const Limits&,
                   Reading& reading) {
    const std::optional<Ratio> share =
        at.value.text == "total" ? Ratio{1, 1} : parse_ratio(at.value.text);
    if (!share) return reading.expected(at, "\"total\" or a number from 0 to 1");
    out.value = *share;
  }
  static Value write(maelstrom::AvailabilityText share) { return Codec<Ratio>::write(share.value); }
  static Value schema(const Limits& limits) {
    return Value::object().with(
        "anyOf", Value::array({codec::choice_schema({"total"}), Codec<Ratio>::schema(limits)}));
  }
  static std::string words() { return "\"total\" or a ratio"; }
};

namespace maelstrom {
namespace {

// The keys of "clients" beside count, operations and workload.
struct ClientOptions {
  Duration start{};
  std::vector<uint64_t> only{};
};

// In the order of kWorkloadNames.
constexpr std::array<const char*, kWorkloadNames.size()> kWorkloadTexts{
    "read, write and cas on linearizable registers",
    "a server returns each request's payload",
    "servers generate ids that all differ",
    "every message reaches every server",
    "an eventually consistent set that only grows",
    "an eventually consistent counter that only grows",
    "an eventually consistent counter that grows and shrinks",
    "transactions that read lists and append to them",
    "transactions that read and write registers",
    "append-only logs with offsets, polls and commits"};

// The three keys are read together, when the first of them is met.
Field declaration_field(const char* key, const char* about) {
  Field out;
  out.key = key;
  out.about = about;
  out.words = "object";
  out.schema = [](const Limits&) {
    return Value::object().with("type", Value::strings({"object", "string"}));
  };
  out.read = [](const At& at, void* config, const Limits&, Reading& reading) {
    auto& declarations = static_cast<Config*>(config)->declarations;
    if (declarations) return;
    const Value& facts = member(at.parent->value, "facts");
    if (!facts.is(Value::Kind::string)) {
      declarations = hosting::read_declarations(*at.parent, reading);
    } else if (&facts == &at.value) {
      reading.problem(at, "the facts cannot be taken from " + to_json(shortened(facts.text, 60)),
                      R"(an object; or, in a file without "invariants", lab.json in its )"
                      R"(folder or above, as in "../lab.json")");
    }
  };
  return out;
}

Field driver_field() {
  Field out = declaration_field("driver",
                                "the facts, rules and actions of a lab's driver; null: no driver");
  out.schema = [](const Limits&) {
    return Value::object().with("type", Value::strings({"object", "null"}));
  };
  out.read = [read = out.read](const At& at, void* config, const Limits& limits, Reading& reading) {
    read(at, config, limits, reading);
    if (const Value* declared = at.value.find("actions")) {
      read_driver_actions({*declared, &at, "/actions"}, reading);
      static_cast<Config*>(config)->driver_actions = *declared;
    }
    if (at.value.find("program") == nullptr && at.value.find("files") == nullptr) return;
    reading.problem(at, "a scenario never names a program or its files", "", "use --driver FILE");
  };
  out.write = [](const void* config) {
    const hosting::DeclaredDriver* driver = static_cast<const Config*>(config)->driver();
    if (driver == nullptr) return Value{};
    Value written = Value::object()
                        .with("facts", Value::strings(driver->facts))
                        .with("rules", Value::strings(driver->rules));
    const Value& declared = static_cast<const Config*>(config)->driver_actions;
    if (!declared.keys.empty()) written.set("actions", declared);
    return written;
  };
  return out;
}

Field parameters_field() {
  Field out;
  out.key = "parameters";
  out.about = "any settings for a lab's driver";
  out.words = "object";
  out.schema = [](const Limits&) { return Value::object().with("type", Value::string("object")); };
  out.read = [](const At& at, void* config, const Limits&, Reading& reading) {
    if (!at.value.is(Value::Kind::object)) return reading.expected(at, "an object");
    static_cast<Config*>(config)->parameters = at.value;
  };
  return out;
}

std::shared_ptr<const AnyTable> config_table() {
  return Table<Config>("maelstrom")
      .field_as<RateText>("rate", &Config::rate_per_1000s,
                          "operations per second of all clients together")
      .field("topology", &Config::topology, "broadcast: the neighbours suggested to each server")
      .field_as<AvailabilityText>("availability", &Config::availability,
                                  "the share of operations that must succeed")
      .field("consistency_models", &Config::consistency_models,
             "the models that transactions must satisfy")
      .field("key_count", &Config::key_count,
             "how many keys are in use at a time; default: 2 for lin-kv, otherwise 10")
      .at_least(1)
      .field("max_txn_length", &Config::max_txn_length,
             "the most micro-operations in a transaction")
      .at_least(1)
      .at_most(1000)
      .field("max_writes_per_key", &Config::max_writes_per_key,
             "transactions and kafka: the mean number of writes after which a key is replaced")
      .at_least(1)
      .field("counter", &Config::counter,
             "unique-ids: the ids must be 1, 2, 3, ... from one linearizable counter")
      .field("test_and_set", &Config::test_and_set,
             "lin-kv: a write stores 0, and a cas replaces 0 with a unique value")
      .field("timeout", &Config::timeout,
             "how long a client waits for a reply; default: 1s for lin-kv, otherwise 5s")
      .at_least(milliseconds(1))
      .field("start_seeds", &Config::start_seeds,
             "how many random seeds a program may start with; runs share started programs")
      .at_least(1)
      .field("shuffle_threads", &Config::shuffle_threads,
             "whether the seed orders and preempts a program's threads")
      .field("reports", &Config::reports,
             "the protocol whose facts the programs report; adds its liveness properties")
      .field("workload_version", &Config::workload_version, "")
      .retired()
      .at_least(1)
      .at_most(2)
      .field("final_timeout", &Config::final_timeout, "the least timeout of requests after healing")
      .field("closing_operations", &Config::closing_operations,
             "whether clients use each function and read the old keys again after healing")
      .field("node_names", &Config::node_names, "the servers' names; default: n0, n1, ...")
      .field(declaration_field("facts",
                               "the fields of the programs' own facts, or \"../lab.json\" for a "
                               "lab's facts and invariants"))
      .field(declaration_field("invariants", "the invariants on those facts, by name"))
      .field("tolerates", &Config::tolerates,
             "the faults that `explore` and the default swarm inject: loss, duplication, "
             "long_delays, partitions, pauses, crashes; default: by workload")
      .field(driver_field())
      .field(parameters_field())
      .object("limits", &Config::limits, hosting::program_limits_table(),
              "how much a program may use")
      .inlined(&Config::host, hosting::host_settings_table())
      .share();
}

std::vector<WorkloadEntry> workload_entries() {
  const auto options =
      Table<ClientOptions>("maelstrom clients")
          .field("start", &ClientOptions::start,
                 "how much longer than 50ms the clients wait for the servers to initialize")
          .at_least(0)
          .field("only", &ClientOptions::only,
                 "the numbers, from 0, of the operations to invoke; default: all")
          .share();
  std::vector<WorkloadEntry> out;
  out.reserve(kWorkloadNames.size());
  for (size_t i = 0; i < kWorkloadNames.size(); ++i)
    out.push_back({std::string(kWorkloadNames[i]), kWorkloadTexts[i], options,
                   workload_actions(static_cast<Workload>(i))});
  return out;
}

// The names n1, n2, ... continue for any number of servers.
std::vector<std::string> continued_names(std::vector<std::string> names, uint32_t servers) {
  for (size_t i = 0; i < servers && !names.empty(); ++i) {
    const std::string numbered = 'n' + std::to_string(i + 1);
    if (i == names.size()) names.push_back(numbered);
    if (names[i] != numbered) break;
  }
  return names;
}

Settings settings_of(const ClusterPlan& plan) {
  Settings out{plan.config_as<Config>()};
  for (size_t i = 0; i < kWorkloadNames.size(); ++i) {
    if (kWorkloadNames[i] == plan.workload) out.workload = static_cast<Workload>(i);
  }
  out.node_names = continued_names(out.node_names, plan.servers);
  out.roster = {plan.servers, plan.clients, out.node_names, out.driver() != nullptr};
  out.operations = plan.operations;
  out.story_clients = plan.story_clients;
  out.is_scripted = plan.story && plan.operations == 0 &&
                    (plan.story_clients > 0 || is_playground(plan) || plan.story->has_checks());
  out.host.rules = plan.rules();
  if (!plan.rules().has(quirk::first_workloads)) out.workload_version = 2;
  if (const auto* options = static_cast<const ClientOptions*>(plan.workload_config.get())) {
    out.start = options->start;
    out.only = {options->only.begin(), options->only.end()};
  }
  return out;
}

std::vector<std::string> tolerable_faults() {
  return {"loss", "duplication", "long_delays", "partitions", "pauses", "crashes"};
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const std::vector<std::string> known = check::verdict::consistency_model_names();
  const std::vector<std::string>& models = plan.config_as<Config>().consistency_models;
  const std::string allowed = "one of: " + join(known, ", ");
  std::vector<Problem> out = check_story(plan, settings_of(plan).workload);
  for (const std::string& fault : plan.config_as<Config>().tolerates) {
    if (is_listed(fault, tolerable_faults())) continue;
    out.push_back({"/tolerates", "unknown kind of fault " + to_json(shortened(fault, 40)),
                   "some of: " + join(tolerable_faults(), ", "),
                   did_you_mean(fault, tolerable_faults())});
  }
  const std::vector<std::string> names = settings_of(plan).node_names;
  std::vector<std::string> reserved(kServices.begin(), kServices.end());
  if (plan.config_as<Config>().driver() != nullptr) {
    reserved.emplace_back(kDriverName);
  } else if (!plan.config_as<Config>().parameters.keys.empty()) {
    out.push_back({"/parameters", "there is no driver to take these parameters", "",
                   R"(add "driver" to lab.json, and "facts": "../lab.json" to "config")"});
  }
  const std::string problem = problem_with_names(names, reserved);
  if (!problem.empty()) out.push_back({"/node_names", problem, "", "choose another name"});
  if (!names.empty() && names.size() < plan.servers) {
    out.push_back({"/node_names", "there are fewer names than nodes", "", "name every node"});
  }
  if (models.empty())
    out.push_back({"/consistency_models", "no consistency model is named", allowed, ""});
  for (size_t i = 0; i < models.size(); ++i) {
    if (std::find(known.begin(), known.end(), models[i]) != known.end()) continue;
    out.push_back({"/consistency_models/" + std::to_string(i),
                   "Ordain cannot check the consistency model " + to_json(shortened(models[i], 60)),
                   allowed, did_you_mean(models[i], known)});
  }
  return out;
}

std::vector<PropertyEntry> property_entries() {
  std::vector<PropertyEntry> out;
  out.push_back({std::string(AllInitialize::kName), std::string(AllInitialize::kAbout),
                 PropertyKind::eventually, [](const ClusterPlan& plan) {
                   return std::make_unique<AllInitialize>(settings_of(plan).roster);
                 }});
  for (PropertyEntry& entry : workload_properties(settings_of)) out.push_back(std::move(entry));
  out.push_back(hosting::assertion_property());
  return out;
}

Additions additions_of(const ClusterPlan& plan) {
  if (!plan.config_as<Config>().declarations) return {};
  const Settings settings = settings_of(plan);
  const Roster& roster = settings.roster;
  std::vector<std::string> others;
  for (uint32_t i = roster.servers; roster.has_driver && i <= roster.driver().value; ++i) {
    others.push_back(roster.name(NodeId(i)));
  }
  Additions out = hosting::declared_additions(settings.declarations, roster.server_names(), others);
  if (const hosting::DeclaredDriver* driver = settings.driver()) {
    for (PropertyEntry& each : driver_properties(*driver))
      out.properties.push_back(std::move(each));
  }
  return out;
}

// Does not use add_nodes(), which needs a wire format for live mode.
std::vector<std::unique_ptr<NodeTable>> build_cluster(
    const ClusterPlan& plan, const std::shared_ptr<ProgramLauncher>& launcher,
    const std::shared_ptr<ProgramLauncher>& driver) {
  const auto settings = std::make_shared<const Settings>(settings_of(plan));
  ServerConfig server;
  server.start_seeds = settings->start_seeds;
  server.shuffle_threads = settings->shuffle_threads;
  server.limits = settings->limits;
  server.roster = settings->roster;
  server.launcher = launcher;
  server.declarations = settings->declarations;
  server.tracks_messages = settings->reports != Reports::none ||
                           (server.declarations && server.declarations->needs_messages());
  server.cold_start = plan.cold_start;
  server.host = settings->host;
  server.is_thorough = server.host.offsets_clocks = settings->is_thorough();
  server.host.rules = plan.rules();
  server.host.checks_assertions = plan.checks_assertions;
  if (plan.rules().has(quirk::only_synced_files_survive))
    server.host.file_system = hosting::FileSystem::only_synced;
  if (settings->workload == Workload::broadcast) {
    server.setup = std::make_shared<const Value>(
        typed_body("topology").with("topology", topology_map(settings->topology, server.roster)));
  }
  std::vector<std::unique_ptr<NodeTable>> out;
  out.push_back(make_server_table(server, plan.servers));
  if (plan.clients > 0) out.push_back(std::make_unique<TypedNodes<Client>>(settings, plan.clients));
  out.push_back(
      std::make_unique<TypedNodes<Service>>(settings, static_cast<uint32_t>(kServices.size())));
  if (!server.roster.has_driver) return out;
  server.launcher = driver;
  out.push_back(std::make_unique<TypedNodes<Driver>>(
      std::make_shared<const DriverConfig>(DriverConfig{server, settings->parameters}), 1));
  return out;
}

// Maelstrom never restarts a node, duplicates a message, or cuts a node off from its clients and
// services. A workload gets such faults only if a program that passes there can be expected to
// cope.
void adjust_tolerance(const ClusterPlan& plan, Tolerance& tolerance) {
  const Settings settings = settings_of(plan);
  const Workload workload = settings.workload;
  const bool may_time_out = settings.availability.zero();
  const bool retries_are_unsafe = is_counter(workload) || workload == Workload::kafka;
  tolerance.crashes = workload == Workload::echo && may_time_out;
  tolerance.duplication = workload == Workload::echo || is_set(workload);
  tolerance.loss = tolerance.long_delays = may_time_out && !retries_are_unsafe;
  tolerance.pauses = may_time_out;
  if (settings.tolerates.empty()) return;
  for (const default_swarm::Kind& kind : default_swarm::kKinds) {
    if (is_listed(std::string(kind.name), tolerable_faults()))
      tolerance.*kind.tolerated = is_listed(std::string(kind.name), settings.tolerates);
  }
  if (tolerance.crashes) tolerance.max_down = MaxDown::kUnlimited;
}

std::string tell(const FactEvent& event) {
  if (std::string signal = tell_signal(event.fact); !signal.empty()) return signal;
  const bool restarted = event.fact.is<Initialized>() && event.fact.as<Initialized>().after_restart;
  return restarted ? "has initialized again" : tell_reported(event.fact);
}

std::shared_ptr<const hosting::Bounds> bounds_of(const ClusterPlan& plan) {
  return plan.config_as<Config>().host.bounds;
}

hosting::StaleRead stalest_read(std::string_view workload, const std::vector<OpRecord>& history) {
  return statistics(workload, history).set.value_or(SetStatistics{}).stalest;
}

}  // namespace

bool is_reported_fact(std::string_view name) {
  return !is_listed(name, {kFactType<Initialized>.name, kFactType<ClientFinished>.name,
                           kFactType<FaultCue>.name});
}

Protocol protocol(std::shared_ptr<ProgramLauncher> launcher) {
  return protocol(std::move(launcher), nullptr);
}

Protocol protocol(std::shared_ptr<ProgramLauncher> launcher,
                  const std::shared_ptr<ProgramLauncher>& driver) {
  Protocol out;
  out.name = "maelstrom";
  out.about = "Maelstrom's workloads: each server is an unmodified program, named with --bin.";
  out.config = std::make_shared<TableWithAdditions>(*config_table(), additions_of);
  out.workloads = workload_entries();
  out.properties = property_entries();
  out.facts = fact_types<Initialized, ClientFinished>();
  for (const auto& reported : {raft_facts(), commit_facts(), fact_types<FaultCue>()})
    out.facts.insert(out.facts.end(), reported.begin(), reported.end());
  out.declare_reporters(ReportedBy::servers, out.facts);
  out.declare_reporters(ReportedBy::clients, fact_types<ClientFinished, FaultCue>());
  out.declare_leader(&Elected::term);
  out.declare_milestones<Elected>();
  out.core = [](const ClusterPlan& plan) { return plan.servers; };
  out.build = [launcher, driver](const ClusterPlan& plan) {
    return build_cluster(plan, launcher, driver);
  };
  out.check_config = check_config;
  out.tell = tell;
  out.cluster_settings = {"rate",
                          "topology",
                          "availability",
                          "consistency_models",
                          "key_count",
                          "max_txn_length",
                          "max_writes_per_key",
                          "timeout",
                          "reports",
                          "file_system",
                          "tear_unit",
                          "crash_points",
                          "stalls",
                          "workload_version",
                          "node_names",
                          "counter",
                          "test_and_set",
                          "facts",
                          "invariants",
                          "driver",
                          "parameters",
                          "tolerates",
                          "closing_operations",
                          "final_timeout"};
  out.shrinkable = {{"/rate", true}, {"/key_count"}, {"/max_txn_length", true}};
  out.prepare = [bound = launcher != nullptr,
                 driver](const ClusterPlan& plan) -> std::vector<Problem> {
    if (bound && !driver && plan.config_as<Config>().driver() != nullptr) {
      return {{"/driver", "this scenario needs its lab's driver, and a file never names a program",
               "", "add --driver FILE"}};
    }
    if (bound) return {};
    return {{"", "this scenario's servers are programs, and no program is named", "",
             "name the program with --bin PATH"}};
  };
  out.tolerates.liveness_bound = seconds(60);
  out.adjust_tolerance = adjust_tolerance;
  out.naming = {true, {kServices.begin(), kServices.end()}};
  out.naming.loses_power = true;
  out.runs_programs = true;
  out.history_check = [](const ClusterPlan& plan) {
    return test_plan(settings_of(plan)).as_map().edn();
  };
  out.launcher = std::move(launcher);
  hosting::support_bounds({bounds_of, is_reported_fact, stalest_read}, out);
  return out;
}

void register_protocol(Registry& registry) { registry.add(protocol(nullptr)); }

}  // namespace maelstrom
}  // namespace ordain
