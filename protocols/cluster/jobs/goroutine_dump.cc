#include "protocols/cluster/jobs/goroutine_dump.h"

#include <algorithm>
#include <utility>

#include "protocols/cluster/jobs/output_line.h"
#include "sim/base/strings.h"

namespace ordain::cluster {
namespace {

constexpr size_t kMostStacksOfKind = 4, kMostGoFrames = 12, kMostStuckTests = 100;

bool begins_dump(std::string_view line) {
  return output_line::consume(line, "panic: test timed out") ||
         output_line::consume(line, "fatal error: all goroutines are asleep");
}

bool is_of_go_runtime(std::string_view function) {
  return function.starts_with("runtime.") || function.starts_with("sync.runtime_") ||
         function.starts_with("internal/") || function.ends_with("Mutex).lockSlow");
}

// Returns "TestVote" for "example.com/raft.TestVote.func1".
std::string test_of_function(std::string_view function) {
  using namespace output_line;
  const std::string_view name = after(function.substr(function.rfind('/') + 1), ".");
  return std::string(before(name, ".func"));
}

}  // namespace

bool GoroutineDump::take(std::string_view line) {
  if (begins_dump(line)) {
    *this = {};  // an earlier dump was that of a child process
    has_begun_ = true;
    return false;
  }
  if (!has_begun_) return false;
  if (std::string_view rest = line;
      output_line::consume(rest, "goroutine ") && rest.ends_with("]:")) {
    finish();
    current_ = Goroutine{std::string(line)};
    ++count_;
    return true;
  }
  if (current_ && continue_goroutine(line)) return true;
  finish();
  return false;
}

bool GoroutineDump::continue_goroutine(std::string_view line) {
  using namespace output_line;
  std::vector<Frame>& frames = current_->frames;
  if (consume(line, "\t")) {
    if (!skips_frame_ && !frames.empty()) frames.back().line = source_line(line);
    return true;
  }
  skips_frame_ = true;
  if (consume(line, "created by ") || consume(line, "...")) return true;
  if (line.find('(') == line.npos || before(line, "(").find(' ') != line.npos) return false;
  const std::string_view function = line.substr(0, line.rfind('('));
  skips_frame_ = is_of_go_runtime(function);
  if (skips_frame_) return true;
  if (frames.size() == kMostGoFrames) {
    frames.erase(frames.begin() + kMostGoFrames / 2);
    frames[kMostGoFrames / 2] = {"...", ""};
  }
  frames.push_back({std::string(function), ""});
  return true;
}

// A goroutine that waits in the package `testing` only waits for another test.
void GoroutineDump::finish() {
  if (!current_) return;
  Goroutine goroutine = *std::exchange(current_, {});
  std::vector<Frame>& frames = goroutine.frames;
  const auto is_of_testing = [](const Frame& frame) {
    return frame.function.starts_with("testing.") || frame.function == "main.main";
  };
  if (frames.empty() || is_of_testing(frames.front())) return;
  const auto runner = std::find_if(frames.begin(), frames.end(), [](const Frame& frame) {
    return is_listed(frame.function, {"testing.tRunner", "testing.runExample"});
  });
  if (runner != frames.end()) {
    frames.erase(runner, frames.end());
    if (stuck_tests_.size() < kMostStuckTests)
      stuck_tests_.push_back({test_of_function(frames.back().function), frames.back().line});
    return keep(std::move(goroutine), of_tests_);
  }
  const std::string& innermost = frames.front().function;
  if (innermost.starts_with("sync.(*Mutex).") || innermost.starts_with("sync.(*RWMutex)."))
    return keep(std::move(goroutine), lock_waiters_);
  if (first_others_.size() < kMostStacksOfKind) first_others_.push_back(std::move(goroutine));
}

void GoroutineDump::keep(Goroutine goroutine, std::vector<Goroutine>& among) {
  const std::vector<Frame>& frames = goroutine.frames;
  const auto is_same = [](const Frame& a, const Frame& b) { return a.line == b.line; };
  for (Goroutine& known : among) {
    if (!std::equal(known.frames.begin(), known.frames.end(), frames.begin(), frames.end(),
                    is_same))
      continue;
    ++known.others;
    return;
  }
  if (among.size() < kMostStacksOfKind) return among.push_back(std::move(goroutine));
  ++omitted_;
}

std::string GoroutineDump::text() const {
  if (count_ == 0) return "";
  std::string out;
  const bool has_suspects = !of_tests_.empty() || !lock_waiters_.empty();
  for (const std::vector<Goroutine>* kind : {&of_tests_, &lock_waiters_, &first_others_}) {
    if (kind == &first_others_ && has_suspects) break;
    for (const auto& [header, frames, others] : *kind) {
      out += "\n  " + header;
      if (others > 0) out += " (and " + std::to_string(others) + " more with this stack)";
      for (const auto& [function, line] : frames) {
        const size_t package = output_line::before(function, "(").rfind('/') + 1;
        out += "\n    " + function.substr(package) + (line.empty() ? "" : " at " + line);
      }
    }
  }
  if (omitted_ > 0) out += "\n  and " + std::to_string(omitted_) + " more";
  const std::string start = "\nOf its " + std::to_string(count_) + " goroutines, ";
  if (has_suspects) return start + "these run a test or wait for a lock:" + out;
  return start + "none runs a test or waits for a lock." +
         (out.empty() ? "" : " The first ones are:" + out);
}

}  // namespace ordain::cluster
