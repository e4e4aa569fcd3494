#include "tools/live/mail.h"

#include <algorithm>
#include <utility>

#include "tools/live/frame.h"

namespace ordain::live {

Mail::Mail(Means means) : means_(std::move(means)), choices_(means_.seed), timer_(means_.io) {
  network_.reset(means_.nodes, {});
  for (NodeId to(0); to.value < means_.nodes; ++to.value)
    lines_.push_back(std::make_unique<Line>(means_.io, means_.secret, means_.self, to));
}

void Mail::set_ports(const Ports& ports) {
  for (size_t i = 0; i < ports.of.size() && i < lines_.size(); ++i)
    lines_[i]->set_port(ports.of[i]);
}

// A hold catches the messages in flight, and those that are no longer held travel on. After healing
// no message takes longer than its link's longest delay.
void Mail::obey(const LinkFaults& faults) {
  live::obey(faults, means_.nodes, network_);
  const Time now = means_.now();
  const auto is_held = [&](const Due& due) { return network_.cuts().held(means_.self, due.to); };
  for (Due& due : std::exchange(held_, {})) {
    if (is_held(due)) {
      held_.push_back(std::move(due));
      continue;
    }
    due.delay = due.caught ? std::max(due.arrival, now) - now
                           : network_.after_hold(means_.self, due.to, now, due.delay);
    post(std::move(due));
  }
  for (auto& [arrival, due] : std::exchange(under_way_, {})) {
    if (is_held(due)) {
      held_.push_back({due.to, std::move(due.letter), {}, true, arrival});
      continue;
    }
    const Time latest = now + network_.link(means_.self, due.to).delay.longest();
    under_way_.emplace(faults.healed ? std::min(arrival, latest) : arrival, std::move(due));
  }
  if (faults.healed) network_.clear_backlogs(now);
  flush();
}

void Mail::send(NodeId to, uint16_t channel, const Payload& message) {
  ++counts_.sent;
  const Fate fate = network_.send(means_.self, to, message.bytes(), means_.now(), choices_);
  const uint32_t number = means_.first_number + fate.number;
  const auto see = [&](EventKind kind, uint8_t detail, uint64_t b) {
    means_.see(kind, detail, channel, to, number, b, message);
  };
  see(EventKind::send, 0, static_cast<uint64_t>(fate.dropped ? 0 : fate.delay.ns));
  if (fate.dropped) {
    ++counts_.dropped;
    if (fate.cause != DropCause::partition) ++counts_.lost;
    return see(EventKind::drop, static_cast<uint8_t>(fate.cause), 0);
  }
  Letter letter{number, channel, fate.corrupted ? message.corrupted(fate.random) : message};
  if (fate.corrupted) see(EventKind::corrupt, 0, 0);
  if (fate.held) see(EventKind::hold, 0, 0);
  const auto forward = [&](Duration delay) {
    Due due{to, letter, delay};
    fate.held ? held_.push_back(std::move(due)) : post(std::move(due));
  };
  if (fate.duplicated) {
    ++counts_.duplicated;
    see(EventKind::duplicate, 0, static_cast<uint64_t>(fate.duplicate_delay.ns));
    forward(fate.duplicate_delay);
  }
  forward(fate.delay);
}

void Mail::post(Due&& due) {
  const Time at = means_.now() + due.delay;
  under_way_.emplace(at, std::move(due));
}

void Mail::deliver(const Due& due) {
  std::string frame;
  append_frame(frame, bytes_of(due.letter, means_.catalogue));
  const bool cut = network_.cut_at_arrival(means_.self, due.to);
  if (!cut && lines_[due.to.value]->send(frame)) return;
  ++counts_.dropped;
  means_.see(EventKind::drop,
             static_cast<uint8_t>(cut ? DropCause::partition : DropCause::receiver_down),
             due.letter.channel, due.to, due.letter.number, 0, due.letter.message);
}

void Mail::flush() {
  deliver_due();
  for (const auto& line : lines_) line->flush();
  wait();
}

void Mail::deliver_due() {
  while (!under_way_.empty() && under_way_.begin()->first <= means_.now()) {
    const Due due = std::move(under_way_.begin()->second);
    under_way_.erase(under_way_.begin());
    deliver(due);
  }
}

void Mail::wait() {
  if (under_way_.empty()) return;
  timer_.expires_after(std::chrono::nanoseconds((under_way_.begin()->first - means_.now()).ns));
  timer_.async_wait([this](boost::system::error_code cancelled) {
    if (!cancelled) flush();
  });
}

}  // namespace ordain::live
