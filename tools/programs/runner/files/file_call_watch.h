// Shows the system calls of programs on their own files. Watching changes no run.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

namespace ordain::runner {

struct FileCall {
  std::string node;
  std::string text;      // openat("wal", O_WRONLY|O_APPEND) = 3
  bool is_send = false;  // a write of a message, which shows its order among the file calls
  // The numbers of the node's files that it reads or maps, and writes; 0: none.
  uint64_t read_inode = 0, written_inode = 0;
  bool is_append = false;
};

// While one exists, the programs of this thread start cold, and report their calls to its listener.
class FileCallWatch {
 public:
  using Listener = std::function<void(FileCall)>;

  explicit FileCallWatch(Listener listener)
      : listener_(std::move(listener)), outer_(std::exchange(current(), this)) {}
  FileCallWatch(const FileCallWatch&) = delete;
  FileCallWatch& operator=(const FileCallWatch&) = delete;
  ~FileCallWatch() { current() = outer_; }

  static bool is_on() { return current() != nullptr; }
  static void report(FileCall call) { current()->listener_(std::move(call)); }  // requires is_on()

 private:
  static const FileCallWatch*& current() {
    thread_local const FileCallWatch* innermost = nullptr;
    return innermost;
  }

  Listener listener_;
  const FileCallWatch* outer_;
};

}  // namespace ordain::runner
