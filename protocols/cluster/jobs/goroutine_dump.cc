#include "protocols/cluster/jobs/goroutine_dump.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "protocols/cluster/jobs/output_line.h"
#include "sim/base/strings.h"
#include "sim/run/export/event_text.h"

namespace ordain::cluster {
namespace {

constexpr size_t kMostStacksOfKind = 4, kMostGoStacks = 8, kMostStuckTests = 100;
constexpr size_t kShownGoFrames = 12, kReadGoFrames = 200;  // Go prints at most 100

bool has_frame(const StackFrames& frames, bool (StackFrame::*is_wanted)() const) {
  return std::any_of(frames.begin(), frames.end(), std::mem_fn(is_wanted));
}

bool begins_dump(std::string_view line) {
  return output_line::consume(line, "panic: test timed out") ||
         output_line::consume(line, "fatal error: all goroutines are asleep");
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
  StackFrames& frames = current_->frames;
  if (consume(line, "\t")) {
    if (!frames.empty()) frames.back().place = source_line(line);
    return true;
  }
  if (consume(line, "...")) return true;
  if (frames.size() == kReadGoFrames) frames.pop_back();
  if (consume(line, "created by ")) {
    frames.push_back({std::string(before(line, " "))});
    current_->has_creator = true;
    return true;
  }
  if (line.find('(') == line.npos || before(line, "(").find(' ') != line.npos) return false;
  frames.push_back({std::string(line.substr(0, line.rfind('(')))});
  return true;
}

// A goroutine that waits in the package `testing` only waits for another test.
void GoroutineDump::finish() {
  if (!current_) return;
  Goroutine goroutine = *std::exchange(current_, {});
  StackFrames& frames = goroutine.frames;
  const bool is_of_test = has_frame(frames, &StackFrame::is_in_go_test);
  if (goroutine.has_creator) frames.pop_back();
  std::erase_if(frames, [](const auto& frame) { return frame.function.starts_with("runtime."); });
  if (frames.empty() || frames.front().function.starts_with("testing.")) return;
  const auto runner = std::find_if(frames.begin(), frames.end(), [](const StackFrame& frame) {
    return is_listed(frame.function, {"testing.tRunner", "testing.runExample"});
  });
  const bool is_test = runner != frames.end();
  frames.erase(runner, frames.end());
  if (is_test && stuck_tests_.size() < kMostStuckTests)
    stuck_tests_.push_back({test_of_function(frames.back().function), frames.back().place});
  if (!is_test && !is_of_test && !has_frame(frames, &StackFrame::is_own)) return;
  frames = folded_stack(frames);
  if (frames.size() > kShownGoFrames) {
    frames.erase(frames.begin() + kShownGoFrames / 2 + 1, frames.end() - (kShownGoFrames / 2 - 1));
    frames[kShownGoFrames / 2] = {"..."};
  }
  Kind kind = is_of_test ? of_test : other;
  if (frames.front().function == "time.Sleep") kind = is_of_test ? sleeps_in_test : sleeps;
  if (frames.front().takes_lock()) kind = awaits_lock;
  keep(std::move(goroutine), is_test ? runs_test : kind);
}

void GoroutineDump::keep(Goroutine goroutine, Kind kind) {
  std::vector<Goroutine>& among = kept_[kind];
  const auto known = std::find_if(among.begin(), among.end(), [&](const Goroutine& each) {
    return each.frames == goroutine.frames;
  });
  if (known != among.end()) {
    ++known->others;
  } else if (among.size() < kMostStacksOfKind) {
    among.push_back(std::move(goroutine));
  }
}

std::string GoroutineDump::text() const {
  std::string out;
  size_t stacks = 0;
  uint64_t shown = 0;
  for (const std::vector<Goroutine>& kind : kept_) {
    for (const Goroutine& each : kind) {
      if (++stacks > kMostGoStacks) break;
      shown += 1 + each.others;
      out += "\n  " + each.header;
      if (each.others > 0) out += " (and " + std::to_string(each.others) + " more with this stack)";
      for (const StackFrame& frame : each.frames) out += "\n    " + frame.text();
    }
  }
  if (out.empty()) return "";
  return "\nThe stacks of " + std::to_string(shown) + " of its " + count(count_, "goroutine") +
         ":" + out;
}

}  // namespace ordain::cluster
