// Small helpers around the system calls that the runner makes for itself.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ordain::runner {

// Returns `result`. If it is negative, throws RunAborted: "the runner cannot <action>: <errno>".
long checked(long result, const char* action);

// Returns `result`, or the negated errno if it is negative, as the kernel does.
long or_errno(long result);

// A file descriptor that is closed with its last copy.
class Descriptor {
 public:
  Descriptor() = default;
  explicit Descriptor(long number);  // empty if negative

  int get() const { return owner_ ? owner_->number : -1; }
  explicit operator bool() const { return owner_ != nullptr; }
  std::string link() const;  // its path in /proc
  // Returns whether both refer to one open file description, as after dup().
  bool shares_description_with(const Descriptor& other) const;
  bool is_ready(short events) const;
  std::pair<dev_t, ino_t> identity() const;

 private:
  struct Owner {
    ~Owner();
    int number = -1;
  };
  std::shared_ptr<Owner> owner_;
};

struct Pipe {
  static Pipe open();
  Descriptor reader, writer;
};

uint64_t page_size();  // of this host's memory

// Like gettid(), but usually without a system call.
pid_t this_thread_id();

std::string proc_entry(pid_t id, const std::string& name);
// These three return an empty result on an error.
std::string contents_of(const std::string& path, size_t at_most = SIZE_MAX);
std::string link_target(const std::string& path);
std::vector<std::string> names_in(const std::string& directory);  // sorted, without . and ..

// Returns the number after the first `label` in a file of /proc, or 0.
uint64_t number_after(std::string_view text, std::string_view label, int base);

// Returns whether `path` is `directory` or lies below it.
bool is_within(std::string_view path, std::string_view directory);
std::string_view after_last_slash(std::string_view path);

uint64_t hash_of_text(std::string_view text);

// The SplitMix64 generator.
class SplitMix {
 public:
  explicit SplitMix(uint64_t seed) : state_(seed) {}
  uint64_t next();
  std::string bytes(size_t count);

 private:
  uint64_t state_;
};

}  // namespace ordain::runner
