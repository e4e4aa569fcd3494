// Work that is too long for a page, or not for a page at all: campaigns, shrinking, exploration,
// and runs for real, each done by `ordain` itself in a process of its own, with limits.
//
//   POST   /tasks    {"do": "fuzz", "scenario": TEXT, "settings": [], "seed": "7", "runs": 1000,
//                     "seconds": 60}
//                    do: fuzz, shrink or explore; -> {"work": "3"}
//   GET    /tasks/3  {"state": "running", "progress": "1200 of 100000 runs, ..."}; in the end
//                    {"state": "done", "result": what --format json gives, "found": [{"file",
//                    "text"}]}
//   DELETE /tasks/3  ends it, with what it has; asked again, forgets it
//
// Of a run for real ("do": "live"), which also ends with the server:
//   GET    /tasks/3/told/0   what happened so far, a JSON object a line (feed.h), from this byte on
//   POST   /tasks/3          a fault that strikes now, as a scenario has it: {"crash": "leader"}
#pragma once

#include <map>
#include <memory>

#include "sim/scenario/protocol.h"
#include "tools/explorer/by_hand.h"
#include "tools/explorer/server/exchange.h"
#include "tools/explorer/server/job.h"
#include "tools/explorer/server/served_program.h"

namespace ordain::explorer {

class Work {
 public:
  // The registry is not owned. Jobs on scenarios that run programs get `program_options`,
  // or those of the latest build of `served`.
  Work(std::filesystem::path program, const Registry& registry,
       std::vector<std::string> program_options = {},
       std::shared_ptr<ServedProgram> served = nullptr)
      : program_(std::move(program)),
        registry_(registry),
        program_options_(std::move(program_options)),
        served_(std::move(served)) {}

  Reply begin(const std::string& question) { return completed(start_job(question)); }
  Reply look(const std::string& number);
  Reply stop(const std::string& number);
  Reply told(const std::string& number, const std::string& from);
  Reply strike(const std::string& number, const std::string& fault) {
    return completed(start_fault(number, fault));
  }
  // begin() and strike() as deferred replies: reading a scenario may take long.
  Reply start_job(const std::string& question);
  Reply start_fault(const std::string& number, const std::string& fault);
  void end_jobs() { jobs_.clear(); }

 private:
  using Jobs = std::map<std::string, std::unique_ptr<Job>>;
  Reply launch(Errand errand, const Scenario& scenario,
               const std::shared_ptr<const ProgramBuild>& build);
  Reply inject(const std::string& number, const ByHand& hand, const std::string& line);
  bool make_room();
  Jobs::iterator forget(Jobs::iterator job);

  std::filesystem::path program_;
  const Registry& registry_;
  std::vector<std::string> program_options_;
  std::shared_ptr<ServedProgram> served_;
  std::map<std::string, std::shared_ptr<const void>> built_files_;  // that each job runs
  Jobs jobs_;
  std::map<std::string, ByHand> hands_;  // of runs for real
  uint64_t begun_ = 0;
};

}  // namespace ordain::explorer
