#include "protocols/cluster/jobs/job.h"

#include <utility>

#include "protocols/cluster/jobs/job_judge.h"
#include "protocols/cluster/judge_history.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/timed_property.h"
#include "sim/core/node_undecided.h"
#include "sim/core/volatile_paths.h"

namespace ordain::cluster {
namespace {

constexpr std::string_view kJobRecovers = "recovers";
// Workers may still be closing their files when the job exits.
constexpr Duration kOutputDelay = seconds(1);

// Leaves out the holes of a sparse file.
std::string stored_text(const FileContents& contents) {
  std::string out;
  for (const auto& page : contents.pages) out += contents.page(page.first);
  return out;
}

std::map<std::string, std::string> regular_files(const FileImage& folder) {
  constexpr uint32_t kTypeBits = 0170000, kRegularFile = 0100000;
  std::map<std::string, std::string> out;
  for (const auto& [path, number] : folder.names) {
    const FileImage::Inode& inode = folder.inodes.at(number);
    if ((inode.mode & kTypeBits) != kRegularFile || is_volatile_path(path)) continue;
    out[path_in_program(path)] = stored_text(inode.contents);
  }
  return out;
}

std::vector<std::string> untouched_paths(const FileImage& before, const FileImage& after) {
  std::vector<std::string> out;
  for (const auto& [path, number] : after.names) {
    const auto old = before.names.find(path);
    if (old != before.names.end() && before.inodes.at(old->second) == after.inodes.at(number))
      out.push_back(path_in_program(path));
  }
  return out;
}

bool is_untestable(const HostConfig& config) {
  return config.layout->job_reference && !config.layout->job_reference->problem.empty();
}

// Ends the faults with the job, and the run with the check of its result.
class JobFinishes final : public PropertyOf<JobFinishes, TimedProperty>, public JobJudge {
 public:
  std::string_view name() const override { return kJobRecovers; }
  std::vector<const FactType*> facts() const override { return fact_types<JobEnded, JobChecked>(); }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    (event.fact.is<JobEnded>() ? has_ended_ : is_checked_) = true;
  }
  Healing healing() const override { return has_ended_ ? Healing::now : Healing::as_planned; }
  std::string pending() const override { return is_checked_ ? "" : "the job is running"; }
  // The job's node reports a hang, together with its log.
  std::string progress(Time /*now*/) const override { return pending(); }

 private:
  bool has_ended_ = false, is_checked_ = false;
};

// Says why a result proves nothing. The job's node reports a wrong one.
class SameJobResult final : public PropertyOf<SameJobResult>, public JobJudge {
 public:
  explicit SameJobResult(std::shared_ptr<const JobReference> reference)
      : reference_(std::move(reference)) {}
  std::string_view name() const override { return kConsistent; }
  std::vector<const FactType*> facts() const override { return fact_types<JobChecked>(); }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    check_ = event.fact.as<JobChecked>();
  }
  void finish(Report& report) override {
    if (!reference_) return;
    if (!reference_->problem.empty()) return report.undecided(kConsistent, reference_->problem);
    if (!check_) {
      return report.undecided(kConsistent, "the run ended before the job",
                              UndecidedKind::too_few_results);
    }
    if (!check_->is_doubtful) return;
    report.undecided(kConsistent, describe_job_doubt(check_->change, check_->part, *reference_));
  }

 private:
  std::shared_ptr<const JobReference> reference_;
  std::optional<JobChecked> check_;
};

}  // namespace

void NodeOutputs::write_json(JsonWriter& out) const {
  out.begin_object();
  out.field("files", uint64_t{files.size()});
  out.end_object();
}

void add_node_outputs(JobOutputs& outputs, const NodeOutputs& node) {
  for (const auto& [path, text] : node.files)
    add_job_output(outputs, path, {{{text, is_listed(path, node.abandoned)}}, node.is_of_job});
}

std::string describe_worker_end(const std::string& why_ended, const hosting::StderrTail& tail) {
  const std::vector<std::string>& log = tail.lines();
  return why_ended + (log.empty() ? "" : " after " + to_json(shortened(log.back(), 160)));
}

std::string describe_early_worker(const std::string& name) {
  return name +
         " writes files and exits before the job starts, and Ordain starts it again. If it "
         "prepares files, move it to a `build:` line; if it is a worker, delay it, as in `" +
         name + ": sleep 2; ./worker`";
}

void require_worker_command(std::optional<int> status, const std::string& end,
                            const Layout& layout) {
  constexpr int kNotExecutable = 126, kNotFound = 127;
  if (!layout.job_reference && (status == kNotExecutable || status == kNotFound))
    throw NodeError("becomes_ready", end, "command");
}

NodeOutputs JobWatch::outputs(const Host& host, const HostConfig& config, NodeId self) const {
  NodeOutputs out{regular_files(*host.folder()), config.servers[self.value]->is_job, end_};
  for (const auto& given : config.layout->files(config.name(self))) out.files.erase(given.first);
  if (out.is_of_job) out.files[std::string(kJobStdout)] = stdout_;
  out.early_worker = early_worker_;
  out.last_change = last_change_;
  if (inherited_) out.abandoned = untouched_paths(*inherited_, *host.folder());
  return out;
}

void JobWatch::note_before_start(const GuestReport& report) {
  if (report.has_changed_file) early_writers_.insert(report.guest);
  if (report.exit_status == 0 && early_writers_.contains(report.guest))
    early_worker_ = report.guest;
}

void JobWatch::note_changes(const ProgramOutput& output, const Ctx& ctx) {
  if (ctx.program_machine().has_operation_succeeded) return;  // the job has ended
  for (const ProgramOutput::Piece& piece : output.pieces) {
    if (!piece.changes.empty()) last_change_ = Duration{ctx.monotonic().ns};
  }
}

void JobWatch::take_output(const ProgramOutput& output) {
  for (const ProgramOutput::Piece& piece : output.pieces) stdout_ += piece.text;
}

void JobWatch::note_end(const ProgramOutput& output, const Host& host) {
  end_ = describe_worker_end(output.why_ended, host.tail());
}

void JobWatch::on_exit(const ProgramOutput& output, const Host& host, Ctx& ctx) {
  if (output.exit_status != 0) {
    const NodeError crash = host.crash(output);
    note_end(output, host);
    failure_ = crash.what();
    signature_ = crash.signature();
  }
  ctx.order(Payload::make(OperationSucceeded{}));  // no server is restarted from now on
  ctx.fact_urgent(JobEnded{});
  ctx.set_timer(HostTimer::final_reads, kOutputDelay);
}

void JobWatch::on_deadline(const Host& host, const HostConfig& config, Ctx& ctx) {
  if (!host.is_running()) return;
  const std::string when = config.layout->job_reference
                               ? format_duration(config.recovery) + " after the faults ended"
                               : "at " + format_seconds(ctx.monotonic().ns);
  failure_ = "the job is still running " + when + host.evidence();
  signature_ = "hang";
  request_outputs(config, ctx);
}

void JobWatch::request_outputs(const HostConfig& config, Ctx& ctx) const {
  for (NodeId node(0); node.value < config.servers.size(); ++node.value) {
    if (config.servers[node.value] == nullptr || answered_.contains(node)) continue;
    ctx.send_urgent(node, GetOutputs{});
    ctx.set_timer(HostTimer::final_reads, kOutputDelay);
  }
}

void JobWatch::on(const NodeOutputs& node, NodeId from, const HostConfig& config, Ctx& ctx) {
  if (!answered_.insert(from).second) return;
  add_node_outputs(outputs_, node);
  const std::string end = config.name(from) + ' ' + node.end;
  if (!node.end.empty() && !node.is_of_job) ended_servers_ += '\n' + end;
  if (!node.end.empty() && !failure_.empty() && is_untestable(config))
    ctx.remark(Remark::warning, end);
  if (answered_.size() == config.layout->servers.size()) judge(config, ctx);
}

// A one-shot preparation looks like a worker that opens its log and finds no coordinator.
void JobWatch::rule_out_preparation(const std::string& failure) const {
  if (early_worker_.empty()) return;
  throw NodeUndecided(failure.substr(0, failure.find('\n')) + "; the cause may be that " +
                      describe_early_worker(early_worker_));
}

void JobWatch::judge(const HostConfig& config, Ctx& ctx) const {
  const JobReference* reference = config.layout->job_reference.get();
  if (is_untestable(config)) return ctx.fact_urgent(JobChecked{});
  // The runs that determine the reference belong to the set-up.
  const std::string_view property = reference != nullptr ? kJobRecovers : "becomes_ready";
  if (!failure_.empty() && reference != nullptr) rule_out_preparation(failure_);
  if (!failure_.empty())
    throw NodeError(std::string(property), failure_ + ended_servers_, signature_);
  if (reference == nullptr) return ctx.fact_urgent(JobChecked{});
  const JobDifference difference = compare_job_outputs(outputs_, *reference);
  if (difference.match == JobMatch::wrong) {
    rule_out_preparation(difference.text);
    constexpr const char* kRule =
        "\nWithout \"output\", all that a job prints or writes is its result. If the difference is "
        "a log line or a counter, print it to the standard error, or filter it with `| grep -v`";
    const char* hint = reference->declared.empty() ? kRule : "";
    throw NodeError(std::string(kConsistent),
                    "the job's result is not the usual one: " + difference.text + hint, "job");
  }
  const bool is_doubtful = difference.match == JobMatch::doubtful;
  if (is_doubtful) ctx.remark(Remark::warning, difference.text);
  ctx.fact_urgent(JobChecked{is_doubtful, difference.part, difference.change});
}

std::string describe_job_fact(const Fact& fact, const JobReference* reference) {
  if (fact.is<ClientsStarted>()) return "starts the job";
  if (fact.is<JobEnded>()) return "ends";
  if (!fact.is<JobChecked>() || reference == nullptr || !reference->problem.empty()) return "";
  std::vector<std::string> labels;
  labels.reserve(reference->parts.size());
  for (const auto& part : reference->parts) labels.push_back(job_output_label(part.path));
  // The reader must notice if that is only a message such as "done".
  if (const auto& first = reference->parts.front(); labels.size() == 1 && first.path == kJobStdout)
    labels.push_back(to_json(shortened(join(first.lines, "\n"), 60)));
  return "has its result checked: " + shortened(join(labels, ", "), 120);
}

std::vector<PropertyEntry> job_properties(const std::shared_ptr<const Layout>& layout) {
  return {{std::string(kConsistent), "the job must have the same result as without faults",
           PropertyKind::always,
           [layout](const ClusterPlan&) {
             return std::make_unique<SameJobResult>(layout->job_reference);
           }},
          {std::string(kJobRecovers), "the job must exit with 0", PropertyKind::eventually,
           [](const ClusterPlan&) { return std::make_unique<JobFinishes>(); }}};
}

}  // namespace ordain::cluster
