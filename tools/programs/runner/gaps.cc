#include "tools/programs/runner/gaps.h"

#include <algorithm>
#include <cerrno>
#include <utility>

#include "tools/programs/runner/limits.h"

namespace ordain::runner {
namespace {

constexpr int64_t kSurvivalTime = 3 * kSecond;
constexpr uint64_t kCallsAfterProbe = 60;  // enough to print a stack trace
constexpr size_t kMostGaps = 100, kMostSuspects = 3;
constexpr char kNotImplemented[] = "unction not implemented";  // Go and Node.js use lower case

// Returns whether common libraries and runtimes ask for this at every start.
bool is_routine_probe(std::string_view name) {
  constexpr std::string_view kParts[] = {
      "cgroup",      "mount",      "selinux",    "/proc/filesystems", "hugepage",
      "/sys/crypto", "/dev/tty",   "hsperfdata", "/proc/version",     "/auxv",
      "overcommit",  "membarrier", "pkey_alloc", "mempolicy",         "/cpu/online"};
  return std::any_of(std::begin(kParts), std::end(kParts),
                     [&](std::string_view part) { return name.find(part) != name.npos; });
}

}  // namespace

void Gaps::begin_step(int64_t now) {
  now_ = now;
  for (Gap& gap : gaps_) {
    gap.thread = 0;
    gap.is_survived |= now - gap.time > kSurvivalTime;
  }
}

void Gaps::begin_call(int thread) {
  thread_ = thread;
  ++calls_;
}

// Another thread may not yet have had the turn in which it fails.
void Gaps::note_input() {
  for (Gap& gap : gaps_) gap.is_survived |= gap.thread == 0 || gap.thread == thread_;
}

void Gaps::note_refusal(const std::string& call, const std::string& detail, int error) {
  const bool has_path = detail.starts_with('/') && detail != "/";  // most logs have a slash
  note({call, has_path ? detail : error == ENOSYS ? kNotImplemented : call, Weight::refusal});
}

void Gaps::note_optional_call(const std::string& name, int error) {
  // Other errors have too many causes to identify a gap.
  const std::string mark = error == ENOSYS       ? kNotImplemented
                           : error == EOPNOTSUPP ? "peration not supported"
                                                 : name;
  note({name, mark, is_routine_probe(name) ? Weight::routine : Weight::probe});
}

void Gaps::note_hidden_path(const std::string& path) {
  note({"the path " + path, path, is_routine_probe(path) ? Weight::routine : Weight::probe});
}

void Gaps::note(Gap gap) {
  gap.thread = thread_;
  gap.time = now_;
  gap.call = calls_;
  const auto earlier = std::find_if(gaps_.begin(), gaps_.end(),
                                    [&](const Gap& other) { return other.name == gap.name; });
  if (earlier != gaps_.end()) {
    gap.is_survived = earlier->is_survived;
    gap.is_taken = earlier->is_taken;
    gaps_.erase(earlier);
  }
  if (gaps_.size() == kMostGaps) gaps_.erase(gaps_.begin());
  gaps_.push_back(std::move(gap));
}

std::vector<std::string> Gaps::suspects(std::string_view log) const {
  log = log.substr(0, log.find_last_not_of('\n') + 1);
  const std::string_view last_line = log.substr(log.rfind('\n') + 1);
  std::vector<std::string> names;
  for (auto gap = gaps_.rbegin(); gap != gaps_.rend() && names.size() < kMostSuspects; ++gap) {
    const bool is_named = (gap->is_survived ? last_line : log).find(gap->mark) != log.npos;
    const bool is_close = gap->weight == Weight::refusal ||
                          (gap->weight == Weight::probe && calls_ - gap->call <= kCallsAfterProbe);
    if (is_named || (is_close && !gap->is_survived)) names.push_back(gap->name);
  }
  return names;
}

std::vector<std::string> Gaps::take_new_probes() {
  std::vector<std::string> names;
  for (Gap& gap : gaps_) {
    if (gap.weight == Weight::probe && !std::exchange(gap.is_taken, true))
      names.push_back(gap.name);
  }
  return names;
}

}  // namespace ordain::runner
