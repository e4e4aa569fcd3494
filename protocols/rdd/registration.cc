#include "protocols/rdd/registration.h"

#include <algorithm>

#include "protocols/mapreduce/registration.h"
#include "protocols/rdd/client.h"
#include "protocols/rdd/driver.h"
#include "protocols/rdd/executor.h"
#include "protocols/rdd/explain.h"
#include "protocols/rdd/prepare.h"
#include "protocols/rdd/properties.h"
#include "protocols/rdd/state_layout.h"
#include "protocols/rdd/submit.h"
#include "protocols/rdd/summary.h"
#include "protocols/rdd/tell.h"
#include "sim/base/text.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/codec_model.h"
#include "sim/scenario/monotonic_check.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/work_checks.h"

namespace ordain::rdd {
namespace {

template <class Known>
std::string list_of(const Known& known, const Functions& functions) {
  std::vector<std::string> names;
  for (const auto& [name, function] : known) {
    const auto usage = functions.usage.find(name);
    names.push_back(usage == functions.usage.end() ? name : usage_text(name, usage->second.takes));
  }
  return ordain::join(names, ", ");
}

std::shared_ptr<const AnyTable> config_table(const Functions& functions) {
  Config defaults;
  defaults.functions = std::make_shared<const Functions>(functions);
  const Functions& shipped = shipped_functions();
  defaults.has_shipped_functions = functions.of_elements == shipped.of_elements &&
                                   functions.of_values == shipped.of_values &&
                                   functions.usage == shipped.usage && functions.checked;
  return Table<Config>("rdd", defaults)
      .field("program", &Config::program,
             "the driver program, one statement per line. Element functions: " +
                 list_of(functions.of_elements, functions) +
                 "; reduce functions: " + list_of(functions.of_values, functions))
      .field("random_program", &Config::random_program,
             "the seed of a generated program that replaces \"program\"; 0: none")
      .object("text", &Config::text, mapreduce::made_up_table(),
              "the generated text that is used if no input is given")
      .inlined(&Config::table, mapreduce::table_format_keys())
      .objects("tables", &Config::tables, mapreduce::input_table_keys(), mapreduce::kAboutTables)
      .field("partitions", &Config::partitions, "the number of partitions after a shuffle")
      .at_least(1)
      .at_most(10'000)
      .field("block", &Config::block,
             "the block size in bytes; each block is one partition of text()")
      .at_least(1)
      .field("replicas", &Config::replicas,
             "the number of executors that store each input or checkpoint block")
      .at_least(1)
      .field("slots", &Config::slots, "the number of tasks that an executor runs at a time")
      .at_least(1)
      .varies_among("[2]")
      .field("parse_speed", &Config::parse_speed,
             "the rate at which a task parses text, in bytes per second")
      .at_least(1)
      .field("speed", &Config::speed,
             "the rate at which a task transforms elements, in bytes per second")
      .at_least(1)
      .field("memory", &Config::memory,
             "an executor's memory for cached partitions, in bytes; 0: unlimited")
      .field("jobs", &Config::jobs, "how many actions may run at a time")
      .at_least(1)
      .field("sharing", &Config::sharing, "the scheduling policy between concurrent jobs")
      .field("locality_wait", &Config::locality_wait,
             "delay scheduling: how long a task waits for an executor that has its input")
      .at_least(Duration{})
      .varies()
      .field("speculation", &Config::speculation,
             "whether the driver starts speculative tasks for stragglers, once 75% of a stage's "
             "tasks have finished")
      .varies()
      .field("compare", &Config::compare,
             "whether results are compared with serial evaluation, which doubles the run time")
      .field("identity", &Config::identity,
             "whether a node that restarts with an empty disk halts, as it must after a wipe")
      .field("ping", &Config::ping, "the interval at which the driver pings the executors")
      .at_least(milliseconds(1))
      .field("lost_after", &Config::lost_after,
             "how long an executor may be unresponsive before it is marked as lost")
      .at_least(milliseconds(1))
      .field("within", &Config::within, "the program's deadline; 0: none")
      .no_time_scale()
      .at_least(Duration{})
      .share();
}

ProgramInputs inputs_of(const Inputs& inputs) {
  ProgramInputs out;
  for (const auto& [name, input] : inputs) out.names.push_back(name);
  out.files = mapreduce::files_of(inputs);
  return out;
}

template <class Work>
std::vector<Problem> problems_of_program(const ClusterPlan& plan, Work work) {
  try {
    work();
  } catch (const InputError& error) {
    if (error.source() == "table") return error.problems();
    if (error.source() != "program") throw;
    std::vector<Problem> problems = error.problems();
    for (Problem& problem : problems) {
      const std::string entry = submitting_entry(plan, problem.place);
      problem.place = entry.empty() ? "/program" + problem.place : entry;
    }
    return problems;
  }
  return {};
}

void prepare_once(const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  if (config.prepared) return;
  prepare(config, inputs_of(mapreduce::job_inputs(plan)), plan.rules());
  check_uncompared(config, inputs_of(mapreduce::job_inputs(plan)), plan.rules());
  config.prepared = true;
}

// Parses the program, and does not evaluate it.
std::shared_ptr<const Program> program_of(Config config, ProgramInputs inputs, EngineRules rules) {
  config.compare = false;
  prepare(config, std::move(inputs), rules);
  return config.plan;
}

// Checks the program against a stand-in for a long generated text, with as many blocks.
void check_with_stand_in(Config config, uint64_t blocks) {
  config.text.lines = static_cast<uint32_t>(blocks);
  config.block = 1;
  program_of(std::move(config), {}, {});
}

// The nodes need no reference, and the loader builds them to learn their names.
Config config_of_nodes(const ClusterPlan& plan) {
  const auto& shared = plan.config_as<Config>();
  if (shared.plan == nullptr)
    shared.plan = program_of(shared, inputs_of(mapreduce::job_inputs(plan)), plan.rules());
  Config config = shared;
  config.executors = plan.servers - 1;
  config.stored_rules = plan.rules();
  return config;
}

// As the properties know it: without planted bugs.
Config config_of(const ClusterPlan& plan) {
  prepare_once(plan);
  return config_of_nodes(plan);
}

std::vector<Demand> demands(const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  return mapreduce::input_demands(plan, config.text, config.block, config.replicas);
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  if (config.lost_after <= config.ping) {
    return {{"/lost_after", "every executor would be marked as lost between two pings",
             "longer than \"ping\"", ""}};
  }
  if (auto problems = submission_problems(plan); !problems.empty()) return problems;
  constexpr uint32_t kLinesWorthGenerating = 20'000;
  const uint64_t blocks =
      mapreduce::count_blocks(mapreduce::job_inputs(plan), config.text, config.block);
  if (blocks > mapreduce::kMostInputBlocks) return {};  // demands() refuses it
  return problems_of_program(plan, [&] {
    if (mapreduce::job_inputs(plan).empty() && config.text.lines > kLinesWorthGenerating) {
      return check_with_stand_in(config, blocks);
    }
    config.plan = program_of(config, inputs_of(mapreduce::job_inputs(plan)), plan.rules());
  });
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  Config config = config_of_nodes(plan);
  config.mutants = planted_mutants(mutants(), plan);
  const auto shared = std::make_shared<const Config>(std::move(config));
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Driver>(shared, 1, out);
  add_nodes<Executor>(shared, shared->executors, out);
  add_nodes<Client>(shared, shared->has_client ? 1 : 0, out);
  return out;
}

std::vector<Problem> input_warnings(const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  std::vector<Problem> out;
  if (config.plan != nullptr) out = config.plan->warnings;
  out.insert(out.end(), config.data_warnings.begin(), config.data_warnings.end());
  return out;
}

bool is_again(const Fact& fact) { return fact.as<TaskStarted>().reason == Reason::again; }
bool is_speculative(const Fact& fact) {
  return fact.as<TaskStarted>().reason == Reason::speculative;
}
bool lost_output(const Fact& fact) { return fact.as<ExecutorLost>().outputs > 0; }
bool speculates(const void* config) { return static_cast<const Config*>(config)->speculation; }
bool has_little_memory(const void* config) {
  return static_cast<const Config*>(config)->memory > 0;
}
bool repartitions(const void* config) {
  const auto& plan = static_cast<const Config*>(config)->plan;
  if (plan == nullptr) return true;  // nobody knows yet
  const std::vector<Dataset>& datasets = plan->datasets;
  return std::any_of(datasets.begin(), datasets.end(), [](const Dataset& dataset) {
    return dataset.determinacy == Determinacy::indeterminate;
  });
}

std::vector<PropertyEntry> property_entries() {
  std::vector<PropertyEntry> out;
  add_properties(property_rows<Config, ResultEqualsSerial, OnlyLostMadeAgain, OneCommitAPartition,
                               ShuffleComplete, LineageDeterminism, AccumulatorsExact, Recoverable,
                               EndsInTime, ProgramEnds>(),
                 config_of, out);
  add_probes({{"made_again", "a partition was recomputed", &kFactType<TaskStarted>, is_again},
              {"made_as_well", "a speculative task was started for a straggler",
               &kFactType<TaskStarted>, is_speculative, speculates},
              {"outputs_lost", "an executor was lost with its partitions", &kFactType<ExecutorLost>,
               lost_output},
              {"fetch_failed", "a task failed to fetch its input", &kFactType<FetchFailed>},
              {"evicted", "a cached partition was evicted from memory",
               &kFactType<PartitionEvicted>, nullptr, has_little_memory},
              {"rolled_back",
               "a stage was rolled back because its input could not be recomputed identically",
               &kFactType<StageRolledBack>, nullptr, repartitions}},
             out);
  return out;
}

bool is_ping(const Payload& message) {
  if (message.is<TaskOrders>()) return message.as<TaskOrders>().attempts.empty();
  return message.is<ExecutorReport>() && message.as<ExecutorReport>().results.empty();
}

void add_life_check(Protocol& protocol) {
  add_monotonic_check(protocol,
                      {.name = "life_increases",
                       .about = "each start of the driver has a higher life number",
                       .needs_simulator = true},
                      &ProgramStarted::life)
      .strictly();
}

}  // namespace

Protocol protocol(std::string name, const Functions& functions) {
  Protocol out;
  out.name = std::move(name);
  out.about =
      "Spark's resilient distributed datasets (RDDs), recovered through lineage. A driver "
      "schedules stages of tasks on executors, which recompute lost partitions. Programs may call "
      "these functions, which tools/docs/experiments.md describes: " +
      list_of(functions.of_elements, functions) + ", " + list_of(functions.of_values, functions) +
      ".";
  out.paper =
      "Zaharia et al., Resilient Distributed Datasets: A Fault-Tolerant Abstraction for In-Memory "
      "Cluster Computing, 2012";
  out.config = config_table(functions);
  out.cluster_settings = {"program",     "random_program", "identity", "text",      "partitions",
                          "block",       "replicas",       "slots",    "jobs",      "sharing",
                          "speculation", "compare",        "within",   "separator", "header",
                          "decimal",     "skip",           "columns",  "tables",    "total"};
  out.shrinkable = {{"/text/lines", true},
                    {"/text/files", true},
                    {"/partitions"},
                    {"/program"},
                    {"/random_program"}};
  out.properties = property_entries();
  add_life_check(out);
  add_idle_check(out, is_ping, CheckedWhen::on_request);
  out.mutants = mutant_entries(mutants(), "rdd");
  out.tolerates = Tolerance::everything();
  out.tolerates.bit_rot = false;  // the driver cannot be spared
  out.facts =
      fact_types<DatasetDefined, StageDefined, ProgramStarted, TaskStarted, TaskGivenUp, TaskEnded,
                 OutputLost, ExecutorLost, FetchFailed, StageRolledBack, JobStarted, JobEnded,
                 ProgramEnded, InputRead, PartitionKept, PartitionEvicted, FileWritten, FileDeleted,
                 LineageCut, OutputRead, ProgramGenerated, ExecutorReturned, ExclusionChanged,
                 Computing, Serving, DataLimitExceeded, Halted>();
  out.declare_reporters(ReportedBy::first_server, out.facts);
  out.declare_reporters(ReportedBy::other_servers,
                        fact_types<InputRead, PartitionKept, PartitionEvicted, FileWritten,
                                   FileDeleted, Computing, Serving>());
  out.declare_reporters(ReportedBy::servers, fact_types<Halted, DataLimitExceeded>());
  // Aimed faults choose among `facts`, so listing this one there would change the runs of seeds.
  out.declare_reporters(ReportedBy::clients, fact_types<JobSubmitted>());
  out.field_meanings = {{"content", FieldMeaning::hash},
                        {"hash", FieldMeaning::hash},
                        {"accumulators", FieldMeaning::hash}};
  out.min_servers = 2;
  out.max_servers = 10'000;
  out.core = [](const ClusterPlan&) { return 2U; };  // the driver and one executor
  out.build = build;
  out.key_facts = fact_types<ProgramEnded, JobEnded, ProgramStarted, ExecutorLost, TaskStarted,
                             StageRolledBack, FetchFailed, LineageCut>();
  out.role_of = [](const NodeTable& table, uint32_t slot) -> std::string_view {
    return state_as<Driver>(table, slot) != nullptr ? "driver" : "executor";
  };
  out.check_config = check_config;
  out.demands = demands;
  out.handler_time = seconds(20);  // a join may make 64 MB of a small input
  out.prepare = [](const ClusterPlan& plan) {
    return problems_of_program(plan, [&] { prepare_once(plan); });
  };
  add_submit_action(out);
  out.leading_roles = {"driver"};
  out.tell = tell;
  out.explain = explain;
  out.state_layouts = {driver_layout(), mapreduce::worker_layout()};
  out.job_warnings = input_warnings;
  out.summary = [] { return std::make_unique<ProgramSummary>(); };
  return out;
}

void register_protocol(Registry& registry) { registry.add(protocol("rdd", shipped_functions())); }

}  // namespace ordain::rdd
