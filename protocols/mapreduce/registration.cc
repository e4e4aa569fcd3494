#include "protocols/mapreduce/registration.h"

#include <algorithm>

#include "protocols/mapreduce/explain.h"
#include "protocols/mapreduce/master.h"
#include "protocols/mapreduce/prepare.h"
#include "protocols/mapreduce/properties.h"
#include "protocols/mapreduce/state_layout.h"
#include "protocols/mapreduce/submit.h"
#include "protocols/mapreduce/summary.h"
#include "protocols/mapreduce/tell.h"
#include "protocols/mapreduce/user_program.h"
#include "sim/base/over_budget.h"
#include "sim/base/text.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/monotonic_check.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/work_checks.h"

namespace ordain {

// The setting "columns", in which a number needs no quotes.
struct TableColumns {
  std::vector<std::string> value;
};

template <>
struct Codec<TableColumns> {
  using Texts = Codec<std::vector<std::string>>;
  static void read(const At& at, TableColumns& out, const Limits& limits, Reading& reading) {
    if (!codec::is_list(at, reading)) return;
    out.value.clear();
    for (size_t i = 0; i < at.value.items.size(); ++i) {
      std::string& column = out.value.emplace_back(at.value.items[i].text);
      if (!at.value.items[i].is(Value::Kind::number))
        Codec<std::string>::read(at.element(i), column, limits, reading);
    }
  }
  static Value write(const TableColumns& columns) { return Texts::write(columns.value); }
  static Value schema(const Limits&) {
    return Value::object()
        .with("type", Value::string("array"))
        .with("items", Value::object().with(
                           "anyOf", Value::array({Codec<std::string>::schema({}),
                                                  codec::integer_schema({1, std::nullopt}, {})})));
  }
  static std::string words() { return Texts::words(); }
};

}  // namespace ordain

namespace ordain::mapreduce {
namespace {

std::shared_ptr<const AnyTable> config_table(std::vector<JobEntry> jobs) {
  Config defaults;
  defaults.job = jobs.front().name;
  const std::string names = ordain::join(names_of(jobs), ", ");
  defaults.jobs = std::make_shared<const std::vector<JobEntry>>(std::move(jobs));
  return Table<Config>("mapreduce", defaults)
      .field("job", &Config::job, "the job to run: " + names)
      .field("argument", &Config::argument, "the job's parameter, such as the text for grep")
      .object("text", &Config::text, made_up_table(),
              "the generated text that is used if no input is given")
      .inlined(&Config::table, table_format_keys())
      .objects("tables", &Config::tables, input_table_keys(), kAboutTables)
      .field("reduces", &Config::reduces, "R: the number of reduce tasks and output files")
      .at_least(1)
      .at_most(100'000)
      .varies_among("[1, 5]")
      .field("block", &Config::block,
             "the block size in bytes; each block is one map task's input split")
      .at_least(1)
      .field("replicas", &Config::replicas, "the number of workers that store each block")
      .at_least(1)
      .field("clones", &Config::clones,
             "the maximum number of blocks that are re-replicated at a time; 0: no re-replication")
      .at_most(100'000)
      .field("slots", &Config::slots,
             "the number of map tasks, and of reduce tasks, that a worker runs at a time")
      .at_least(1)
      .varies_among("[2]")
      .field("map_speed", &Config::map_speed, "the input rate of a map task, in bytes per second")
      .at_least(1)
      .field("reduce_speed", &Config::reduce_speed,
             "the input rate of a reduce task, in bytes per second")
      .at_least(1)
      .field("backups", &Config::backups,
             "whether the master starts backup tasks for stragglers, once all map or all reduce "
             "tasks are assigned")
      .varies()
      .field("fails_at", &Config::fails_at,
             "the user's code fails on records that contain this text; empty: it never fails")
      .field(
          "compare", &Config::compare,
          "whether the output is compared with a sequential execution, which doubles the run time")
      .field("identity", &Config::identity,
             "whether a node that restarts with an empty disk halts, as it must after a wipe")
      .field("ping", &Config::ping, "the interval at which the master pings the workers")
      .at_least(milliseconds(1))
      .field("lost_after", &Config::lost_after,
             "how long a worker may be unresponsive before it is marked as failed")
      .at_least(milliseconds(1))
      .field("checkpoint", &Config::checkpoint, "the interval between the master's checkpoints")
      .at_least(milliseconds(1))
      .varies()
      .field("within", &Config::within, "the job's deadline; 0: none")
      .no_time_scale()
      .at_least(Duration{})
      .share();
}

void prepare_once(const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  if (!config.prepared) prepare(config, files_of(job_inputs(plan)), plan.rules());
  config.prepared = true;
}

std::vector<Problem> prepare_job(const ClusterPlan& plan) {
  try {
    prepare_once(plan);
  } catch (const OverBudget& error) {
    return {{"/job", error.what(), "", "look for a key that many records of both inputs share"}};
  }
  return {};
}

// The nodes need no reference, and the loader builds them to learn their names.
Config config_of_nodes(const ClusterPlan& plan) {
  const auto& shared = plan.config_as<Config>();
  Config config = shared;
  config.workers = plan.servers - 1;
  if (config.plan != nullptr) return config;
  config.compare = false;
  prepare(config, files_of(job_inputs(plan)), plan.rules());
  config.compare = shared.compare;
  shared.plan = config.plan;
  return config;
}

// As the properties know it: without planted bugs.
Config config_of(const ClusterPlan& plan) {
  prepare_once(plan);
  return config_of_nodes(plan);
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  std::vector<Problem> problems;
  if (find_job(config) == nullptr) {
    const std::vector<std::string> known = names_of(*config.jobs);
    problems.push_back({"/job", "there is no job \"" + config.job + "\"", ordain::join(known, ", "),
                        did_you_mean(config.job, known)});
  }
  if (config.lost_after <= config.ping) {
    problems.push_back({"/lost_after", "every worker would be marked as failed between two pings",
                        "longer than \"ping\"", ""});
  }
  if (const std::vector<Submission> all = submissions(plan); all.size() > 1)
    problems.push_back({all[1].entry, "a master runs only one job", "", "write a second story"});
  if (!problems.empty()) return problems;
  try {
    find_job(config)->make(config.argument);
    // Reads the tables without running the job. demands() refuses an input with too many blocks.
    if (!job_inputs(plan).empty() &&
        count_blocks(job_inputs(plan), config.text, config.block) <= kMostInputBlocks) {
      config_of_nodes(plan);
    }
  } catch (const InputError& error) {
    return error.problems();
  }
  return {};
}

// Beyond the limit, the rest of the text is assumed to be like its beginning.
uint64_t count_blocks_of(std::string_view text, uint64_t block) {
  uint64_t blocks = 0, at = 0;
  for (; at < text.size(); ++blocks) {
    if (blocks > kMostInputBlocks) return text.size() / (at / blocks);
    const uint64_t last = at + std::min<uint64_t>(block, text.size() - at) - 1;
    at = std::min<uint64_t>(text.find('\n', last), text.size()) + 1;
  }
  return blocks;
}

uint64_t estimate_generated_blocks(const MadeUp& text, uint64_t block) {
  constexpr uint32_t kSampleLines = 1000;
  const uint32_t sampled = std::min(text.lines, kSampleLines);
  if (sampled == 0) return 0;
  const uint64_t line = make_up({sampled, text.words, 1}).front().text.size() / sampled;
  const uint64_t files = std::min(text.files, text.lines);
  const uint64_t lines_per_block = block / line + 1;
  return files * ((text.lines / files - 1) / lines_per_block + 1);
}

// Each map task writes a piece for each reduce task. A later round maps the outputs of the last.
std::vector<Demand> job_demands(const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  std::vector<Demand> out = input_demands(plan, config.text, config.block, config.replicas);
  const uint64_t rounds = find_job(config)->make(config.argument).size();
  const uint64_t maps =
      count_blocks(job_inputs(plan), config.text, config.block) + (rounds - 1) * config.reduces;
  out.push_back({"shuffle pieces", maps * config.reduces, kMostMapOutputPieces,
                 std::to_string(maps) + " map tasks" +
                     (rounds > 1 ? " in " + std::to_string(rounds) + " rounds" : "") + " x " +
                     std::to_string(config.reduces) + " reduce tasks",
                 "/config/reduces", "lower \"reduces\" or raise \"block\""});
  return out;
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  Config config = config_of_nodes(plan);
  config.mutants = planted_mutants(mutants(), plan);
  config.stored_rules = plan.rules();
  config.plan = with_mutants(config);
  const auto shared = std::make_shared<const Config>(std::move(config));
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Master>(shared, 1, out);
  add_nodes<Worker>(shared, shared->workers, out);
  add_nodes<UserProgram>(shared, 1, out);
  return out;
}

bool is_backup(const Fact& fact) { return fact.as<TaskStarted>().reason == Reason::backup; }
bool is_again(const Fact& fact) { return fact.as<TaskStarted>().reason == Reason::again; }
bool is_far(const Fact& fact) {
  return fact.as<TaskStarted>().kind == Kind::map && !fact.as<TaskStarted>().local;
}
bool lost_output(const Fact& fact) { return fact.as<WorkerLost>().outputs > 0; }
bool clones(const void* config) { return static_cast<const Config*>(config)->clones > 0; }
bool some_done(const Fact& fact) { return fact.as<MasterRecovered>().reduces > 0; }
bool with_backups(const void* config) { return static_cast<const Config*>(config)->backups; }
bool with_failures(const void* config) {
  return !static_cast<const Config*>(config)->fails_at.empty();
}

std::vector<PropertyEntry> property_entries() {
  std::vector<PropertyEntry> out;
  add_properties(property_rows<Config, OutputEqualsReference, OneCommitATask, RecordsConserved,
                               PartitionAgreement, CountersExact, EndsInTime, JobEnds>(),
                 config_of, out);
  add_probes(
      {{"backup_started", "a backup task was started for a straggler", &kFactType<TaskStarted>,
        is_backup, with_backups},
       {"task_run_again", "a task was re-executed", &kFactType<TaskStarted>, is_again},
       {"map_output_lost", "completed map tasks were lost with their worker",
        &kFactType<WorkerLost>, lost_output},
       {"read_from_afar", "a map task read its input remotely", &kFactType<TaskStarted>, is_far},
       {"copy_replaced", "a block was re-replicated after a replica was lost",
        &kFactType<CopyReplaced>, nullptr, clones},
       {"record_skipped", "a bad record was skipped", &kFactType<RecordSkipped>, nullptr,
        with_failures},
       {"master_went_on", "the master recovered from a checkpoint with committed output",
        &kFactType<MasterRecovered>, some_done}},
      out);
  return out;
}

bool is_ping(const Payload& message) {
  if (message.is<Orders>()) return message.as<Orders>().attempts.empty();
  return message.is<WorkerReport>() && message.as<WorkerReport>().results.empty();
}

}  // namespace

Protocol protocol(std::string name, std::vector<JobEntry> jobs) {
  Protocol out;
  out.name = std::move(name);
  out.about =
      "MapReduce: a master schedules map and reduce tasks on workers. Failed tasks are "
      "re-executed, so the output equals that of a sequential execution.";
  out.paper = "Dean and Ghemawat, MapReduce: Simplified Data Processing on Large Clusters, 2004";
  add_submit_action(out, names_of(jobs));
  out.config = config_table(std::move(jobs));
  out.cluster_settings = {"job",      "argument", "text",      "reduces", "block",
                          "replicas", "clones",   "slots",     "backups", "compare",
                          "within",   "identity", "separator", "header",  "decimal",
                          "skip",     "columns",  "tables",    "total"};
  out.shrinkable = {{"/text/lines", true}, {"/text/files", true}, {"/reduces"}};
  out.properties = property_entries();
  add_monotonic_check(out,
                      {.name = "round_monotonic",
                       .about = "the master never returns to an earlier round, even after a crash",
                       .needs_simulator = true},
                      &TaskStarted::round, &RoundEnded::round, &MasterRecovered::round);
  add_idle_check(out, is_ping, CheckedWhen::on_request);
  out.mutants = mutant_entries(mutants(), "mapreduce");
  out.tolerates = Tolerance::everything();
  out.tolerates.bit_rot = false;  // the master cannot be spared
  out.facts = fact_types<TaskStarted, AttemptGivenUp, MapCompleted, OutputCommitted, RoundEnded,
                         WorkerLost, RecordSkipped, MasterRecovered, BlockKept, Shuffled,
                         CountersRead, OutputRead, CopyReplaced, Computing, Serving, Halted>();
  out.declare_reporters(ReportedBy::first_server, out.facts);
  out.declare_reporters(ReportedBy::other_servers,
                        fact_types<BlockKept, Shuffled, Computing, Serving>());
  out.declare_reporters(ReportedBy::servers, fact_types<Halted>());
  out.declare_reporters(ReportedBy::clients, fact_types<CountersRead, OutputRead>());
  out.field_meanings = {
      {"content", FieldMeaning::hash}, {"hash", FieldMeaning::hash}, {"named", FieldMeaning::hash}};
  out.min_servers = 2;
  out.max_servers = 10'000;
  out.core = [](const ClusterPlan&) { return 2U; };  // the master and one worker
  out.build = build;
  out.key_facts = fact_types<RoundEnded, WorkerLost, MasterRecovered, Halted, TaskStarted,
                             OutputCommitted, RecordSkipped>();
  out.role_of = [](const NodeTable& table, uint32_t slot) -> std::string_view {
    return state_as<Master>(table, slot) != nullptr ? "master" : "worker";
  };
  out.check_config = check_config;
  out.job_warnings = [](const ClusterPlan& plan) {
    const auto& job = plan.config_as<Config>().plan;
    return job == nullptr ? std::vector<Problem>() : job->warnings;
  };
  out.demands = job_demands;
  out.prepare = prepare_job;
  out.handler_time = seconds(20);  // a join may make 100 MB of a small input
  out.leading_roles = {"master"};
  out.tell = tell;
  out.explain = explain;
  out.state_layouts = {master_layout(), worker_layout()};
  out.summary = [] { return std::make_unique<JobSummary>(); };
  return out;
}

void register_protocol(Registry& registry) { registry.add(protocol("mapreduce", shipped_jobs())); }

std::shared_ptr<const Table<MadeUp>> made_up_table() {
  return Table<MadeUp>("generated text")
      .field("lines", &MadeUp::lines, "the number of lines")
      .at_most(kMostGeneratedLines)
      .field("words", &MadeUp::words, "the number of distinct words")
      .at_least(1)
      .field("files", &MadeUp::files, "the number of files")
      .at_least(1)
      .at_most(1000)
      .share();
}

Table<TableFormat> table_format_keys() {
  return Table<TableFormat>("table")
      .field("separator", &TableFormat::separator,
             "the field separator of a table: comma, semicolon, tab, pipe, space or one character; "
             "empty: detected")
      .field("header", &TableFormat::header,
             "whether a table's first row names its columns; not set: it does, but a table whose "
             "first row may be data is refused")
      .field("total", &TableFormat::total,
             "whether a table has rows of totals or means, which are left out; not set: a table "
             "that may "
             "have one is refused")
      .field("decimal", &TableFormat::decimal,
             "the decimal mark in a table; not set: a point, or a comma that is detected between "
             "semicolons")
      .field("skip", &TableFormat::skip, "the number of lines to skip above a table")
      .field_as<TableColumns>(
          "columns", &TableFormat::columns,
          "the columns of a table that the job reads, by name or number and in this order; "
          "empty: all");
}

std::shared_ptr<const Table<TableFormat>> input_table_keys() {
  return table_format_keys()
      .field("input", &TableFormat::input, "the name of the input that these settings apply to")
      .required()
      .share();
}

std::vector<InputFile> files_of(const Inputs& inputs) {
  std::vector<InputFile> out;
  uint32_t number = 0;
  for (const auto& [name, input] : inputs) {
    for (const ordain::InputFile& file : *input)
      out.push_back({{file.name, number}, file.contents, name});
    ++number;
  }
  return out;
}

uint64_t count_blocks(const Inputs& inputs, const MadeUp& text, uint64_t block) {
  if (inputs.empty()) return estimate_generated_blocks(text, block);
  uint64_t out = 0;
  for (const auto& [name, files] : inputs) {
    for (const auto& file : *files) out += count_blocks_of(file.contents.view(), block);
  }
  return out;
}

std::vector<Demand> input_demands(const ClusterPlan& plan, const MadeUp& text, uint64_t block,
                                  uint32_t replicas) {
  const uint64_t lines = job_inputs(plan).empty() ? text.lines : 0;
  const uint64_t blocks = count_blocks(job_inputs(plan), text, block);
  const uint64_t copies = std::min(replicas, plan.servers - 1);
  return {{"lines of generated text", lines, kMostGeneratedLines, std::to_string(lines) + " lines",
           "/config/text/lines", "use fewer groups or fewer lines"},
          {"blocks", blocks, kMostInputBlocks,
           "the input in blocks of " + std::to_string(block) + " bytes", "/config/block",
           "raise \"block\""},
          {"copies of blocks", blocks * copies, kMostBlockCopies,
           std::to_string(blocks) + " blocks x " + std::to_string(copies) + " replicas",
           "/config/replicas", "lower \"replicas\" or raise \"block\""}};
}

}  // namespace ordain::mapreduce
