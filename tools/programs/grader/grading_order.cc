#include "tools/programs/grader/grading_order.h"

#include <algorithm>
#include <map>

#include "sim/base/over_budget.h"
#include "sim/core/node_error.h"
#include "sim/explore/campaign/wire.h"
#include "sim/explore/campaign/worker_pool.h"
#include "tools/programs/grader/grade_answers.h"
#include "tools/programs/grader/test_runs.h"

namespace ordain::grader {
namespace {

constexpr const char* kStoppedEarly = "grading was stopped by its time limit or by an interrupt";

Finding grade_one_test(const Grading& grading, const LabTest& test) {
  if (grading.control.stopped()) return ungraded(kStoppedEarly);
  try {
    return test.expose    ? grade_expose(grading, test)
           : test.catches ? grade_catch(grading, test)
                          : grade_runs(grading, test);
  } catch (const Interrupted&) {
    return ungraded(kStoppedEarly);
  } catch (const std::bad_alloc&) {
    return ungraded("the grader ran out of memory");
  } catch (const RunAborted& error) {
    if (grading.control.stopped()) return ungraded(kStoppedEarly);
    // The error may quote the program's output in a hidden run.
    const bool is_public = grading.reveal || (grading.shows(test) && !test.has_hidden_runs());
    return ungraded(is_public ? error.what() : "the runner failed; --reveal prints its error");
  }
}

std::string encode_finding(const Finding& finding) {
  WireWriter out;
  for (const std::string* text :
       {&finding.rule.name, &finding.reason, &finding.example, &finding.caveat}) {
    out.text(*text);
  }
  out.number(static_cast<uint64_t>(finding.status));
  out.number(static_cast<uint64_t>(finding.rule.kind));
  out.number(static_cast<uint64_t>(finding.score));
  out.number(finding.fingerprint);
  out.number(finding.worth_shrinking ? 1 : 0);
  for (const SeedTally* tally : {&finding.visible, &finding.hidden}) {
    for (const uint64_t number : {tally->planned, tally->run, tally->failed}) out.number(number);
  }
  return out.take();
}

Finding decode_finding(const std::string& bytes) {
  WireReader in(bytes);
  Finding out;
  for (std::string* text : {&out.rule.name, &out.reason, &out.example, &out.caveat})
    *text = in.text();
  out.status = static_cast<TestStatus>(in.number());
  out.rule.kind = static_cast<RuleKind>(in.number());
  out.score = static_cast<Hundredths>(in.number());
  out.fingerprint = in.number();
  out.worth_shrinking = in.number() != 0;
  for (SeedTally* tally : {&out.visible, &out.hidden}) {
    for (uint64_t* number : {&tally->planned, &tally->run, &tally->failed}) *number = in.number();
  }
  return out;
}

class TestSchedule {
 public:
  TestSchedule(const Grading& grading, const RunTestsOptions& options,
               std::vector<GradedTest>& tests)
      : grading_(grading), options_(options), tests_(tests) {
    for (const GradedTest& graded : tests) finished_[graded.test->name] = nullptr;
  }

  // One process runs the tests in their order. Workers run all those that are ready together.
  void run() {
    while (done_ < tests_.size()) {
      std::vector<GradedTest*> ready;
      for (GradedTest& graded : tests_) {
        if (finished_[graded.test->name] != nullptr || !is_ready(*graded.test)) continue;
        if (std::optional<Finding> known = finding_without_run(*graded.test)) {
          finish(graded, std::move(*known));
        } else if (options_.jobs == 1) {
          finish(graded, grade_one_test(grading_, *graded.test));
        } else {
          ready.push_back(&graded);
        }
      }
      if (!ready.empty()) run_in_workers(ready);
    }
  }

 private:
  bool is_ready(const LabTest& test) const {
    return std::all_of(test.needs.begin(), test.needs.end(), [&](const std::string& name) {
      return !finished_.contains(name) || finished_.at(name) != nullptr;
    });
  }

  std::optional<Finding> finding_without_run(const LabTest& test) const {
    const std::optional<Finding>& known = options_.instead_of_run;
    if (known && (test.runs_program() || known->status == TestStatus::not_graded)) return known;
    std::optional<Finding> out;
    for (const std::string& name : test.needs) {
      if (!finished_.contains(name)) continue;
      const GradedTest& needed = *finished_.at(name);
      const std::string label = grading_.shows(*needed.test) ? to_json(name) : "a hidden test";
      if (needed.finding.status == TestStatus::failed) {
        return failure(RuleKind::needs, "not run, since it needs " + label);
      }
      if (needed.finding.status == TestStatus::not_graded) {
        out = ungraded("it needs " + label + ", which was not graded");
      }
    }
    return out;
  }

  void run_in_workers(const std::vector<GradedTest*>& ready) {
    PoolTasks tasks;
    tasks.count = static_cast<uint32_t>(ready.size());
    tasks.work = [&](uint32_t i) {
      return encode_finding(grade_one_test(grading_, *ready[i]->test));
    };
    tasks.stop = options_.interrupted;
    tasks.progress = [&](uint32_t more) { report_progress(done_ + more); };
    std::vector<Finding> findings(ready.size(), ungraded(kStoppedEarly));
    for (const WorkResult& result : run_forked(tasks, {options_.jobs, seconds(86'400)})) {
      findings[result.number] = result.end == WorkResult::End::answered
                                    ? decode_finding(result.answer)
                                    : ungraded("the grader's worker process ended unexpectedly");
    }
    for (size_t i = 0; i < ready.size(); ++i) finish(*ready[i], std::move(findings[i]));
  }

  void finish(GradedTest& graded, Finding finding) {
    graded.finding = std::move(finding);
    finished_[graded.test->name] = &graded;
    report_progress(++done_);
  }

  void report_progress(size_t done) const {
    grading_.control.report({"tests", done, tests_.size()});
  }

  const Grading& grading_;
  const RunTestsOptions& options_;
  std::vector<GradedTest>& tests_;
  std::map<std::string, const GradedTest*> finished_;  // by name; null until then
  size_t done_ = 0;
};

}  // namespace

void run_tests(const Grading& grading, const RunTestsOptions& options,
               std::vector<GradedTest>& tests) {
  TestSchedule(grading, options, tests).run();
}

}  // namespace ordain::grader
