#include "tools/cli/progress.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "sim/base/text.h"
#include "sim/platform/handler_output.h"
#include "tools/api/failure_path.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/terminal.h"
#include "tools/files/program_files.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

// Between two lines. Whoever shows them to somebody who waits ($ORDAIN_PROGRESS_MS) wants many.
std::chrono::milliseconds pace(bool moving) {
  if (moving) return std::chrono::milliseconds(100);
  const char* wanted = std::getenv("ORDAIN_PROGRESS_MS");
  const std::optional<uint64_t> ms = parse_u64(wanted == nullptr ? "" : wanted);
  return std::chrono::milliseconds(ms ? std::min<uint64_t>(*ms, 60'000) : 10'000);
}

void erase_line() { std::fputs("\r\x1b[K", platform::own_stream(stderr)); }

// ./dev sets the variable if it runs the quick build. The advice is printed once.
void advise_on_speed() {
  static const char* advice = std::getenv("ORDAIN_SPEED_ADVICE");
  if (advice != nullptr)
    write_to(stderr, message_lines(stderr, "note: ", std::exchange(advice, nullptr)));
}

}  // namespace

Progress::Progress(bool quiet, uint64_t total, std::string noun)
    : quiet_(quiet),
      moving_(is_terminal(stderr) && std::getenv("CI") == nullptr),
      total_(total),
      noun_(std::move(noun)),
      pace_(pace(moving_)),
      start_(Clock::now()),
      next_(start_ + pace_) {}

std::string Progress::line(uint64_t done, const std::string& note) const {
  const auto spent = std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - start_);
  const uint64_t ms = static_cast<uint64_t>(spent.count()) + 1;
  if (done == 0 && total_ == 0 && !note.empty()) {
    return note + ", " + std::to_string(ms / 1000) + " s so far";
  }
  std::string out = std::to_string(done);
  if (total_ > 0) out += " of " + std::to_string(total_);
  out += " " + noun_;
  if (done * 1000 >= ms) out += ", " + std::to_string(done * 1000 / ms) + " per second";
  if (!note.empty()) out += ", " + note;
  if (done > 0 && total_ > 0)
    out += ", " + std::to_string((total_ - done) * ms / done / 1000) + " s left";
  return out;
}

void Progress::advance(uint64_t done, const std::string& note) {
  if (quiet_) return;
  const Clock::time_point now = Clock::now();
  if (now < next_) return;
  next_ = now + pace_;
  if (moving_) erase_line();
  if (now - start_ >= std::chrono::seconds(10)) advise_on_speed();
  write_to(stderr, line(done, note) + (moving_ ? "" : "\n"));
  shown_ = true;
}

void Progress::finish() {
  if (shown_ && moving_) erase_line();
}

api::Control ProgressDisplay::control() {
  return {interrupted,
          [this](const api::Progress& now) {
            if (now.unit == api::kShrinkingStage) {
              // Only a user's own protocol can end the process before the report.
              if (!quiet_ && !has_only_bundled_protocols()) note(now.note + "\n");
              return;
            }
            if (now.unit != unit_) finish();
            if (!progress_) {
              progress_.emplace(quiet_, now.total, unit_ = now.unit);
              set_heartbeat_listener([this] { progress_->advance(latest_.done, latest_.note); });
            }
            latest_ = now;
            progress_->advance(now.done, now.note);
          },
          warn_};
}

void ProgressDisplay::note(const std::string& lines) {
  if (progress_) progress_->finish();
  write_once(stderr, lines);
}

void ProgressDisplay::finish() {
  if (!progress_) return;
  set_heartbeat_listener({});
  progress_->finish();
  progress_.reset();
}

}  // namespace ordain::cli
