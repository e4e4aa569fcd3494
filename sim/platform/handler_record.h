// Names the handler that a process is running, in a form that outlives the process.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace ordain::platform {

// Text that needs no heap, for signal handlers and shared memory. Longer text is cut off.
template <size_t kCapacity>
class FixedText {
 public:
  void assign(std::initializer_list<std::string_view> parts) {
    size_ = 0;
    for (const std::string_view part : parts)
      size_ += part.copy(chars_.data() + size_, kCapacity - size_);
  }
  bool empty() const { return size_ == 0; }
  // A crashing handler may have overwritten the size.
  std::string_view view() const { return {chars_.data(), std::min(size_, kCapacity)}; }
  std::string str() const { return std::string(view()); }

 private:
  size_t size_ = 0;
  std::array<char, kCapacity> chars_{};
};

// The room for further notes about a call, in bytes.
inline constexpr size_t kNotesSize = size_t{52} << 10;

// Ends the description of a call that the watchdog has stopped.
inline constexpr std::string_view kHangAdvice =
    "; if the call is only slow, raise /limits/handler_time";

struct HandlerName {
  std::string_view node;
  std::string_view kind;
  std::string_view function;
  std::string_view argument;
};

// A worker or a supervised child keeps this in memory that it shares with its parent.
struct HandlerRecord {
  bool has_handlers = false;      // a node of a C++ protocol has started
  bool is_out_of_memory = false;  // a worker has ended for that reason
  bool has_hung = false;          // the same for a call that has exceeded its CPU time
  // The watchdog's last two samples were in one call. The parent reads this at any time.
  volatile bool is_in_long_call = false;
  uint64_t crashes = 0;  // of handlers, which this process has outlived

  // The latest call. It costs time, so it is recorded only while handlers are watched.
  FixedText<64> node;
  FixedText<256> handler;  // such as "Server::on(Vote)"
  bool is_running = false;

  void begin(const HandlerName& name) {
    node.assign({name.node});
    handler.assign({name.kind, "::", name.function, "(", name.argument, ")"});
    is_running = true;
  }
};

// The record of this thread.
HandlerRecord& handler_record();
// Makes this thread use a record that another process reads, or with null a copy of it.
void share_handler_record(HandlerRecord* record);

}  // namespace ordain::platform
