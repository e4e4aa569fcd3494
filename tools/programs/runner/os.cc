#include "tools/programs/runner/os.h"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <climits>
#include <cstring>

#include "sim/base/rng.h"
#include "sim/core/node_error.h"

namespace ordain::runner {

long checked(long result, const char* action) {
  if (result >= 0) return result;
  const int error = errno;
  std::string reason = std::string("the runner cannot ") + action + ": " + std::strerror(error);
  if (error == EMFILE) reason += "; raise the limit with `ulimit -n`, or use fewer nodes";
  if (error == EAGAIN) reason += "; raise the limit with `ulimit -u`, or use fewer jobs";
  if (error == EFBIG) reason += "; raise the limit with `ulimit -f`";
  if (error == ENOSPC || error == EDQUOT) {
    reason += "; the host's temporary folder is full, so free some space or set TMPDIR";
  }
  throw RunAborted(reason);
}

long or_errno(long result) { return result < 0 ? -errno : result; }

Descriptor::Descriptor(long number) {
  if (number < 0) return;
  owner_ = std::make_shared<Owner>();
  owner_->number = static_cast<int>(number);
}

Descriptor::Owner::~Owner() { close(number); }

std::string Descriptor::link() const { return "/proc/self/fd/" + std::to_string(get()); }

// Status flags belong to the description. kcmp() would do too, but containers forbid it.
bool Descriptor::shares_description_with(const Descriptor& other) const {
  const int flags = fcntl(get(), F_GETFL);
  if (flags < 0 || fcntl(other.get(), F_GETFL) != flags) return false;
  fcntl(get(), F_SETFL, flags ^ O_NONBLOCK);
  const bool shared = fcntl(other.get(), F_GETFL) != flags;
  fcntl(get(), F_SETFL, flags);
  return shared;
}

bool Descriptor::is_ready(short events) const {
  pollfd entry{get(), events, 0};
  return TEMP_FAILURE_RETRY(poll(&entry, 1, 0)) > 0;
}

std::pair<dev_t, ino_t> Descriptor::identity() const {
  struct stat status {};
  fstat(get(), &status);
  return {status.st_dev, status.st_ino};
}

Pipe Pipe::open() {
  int ends[2];
  checked(pipe2(ends, O_CLOEXEC), "create a pipe");
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

uint64_t page_size() { return getpagesize(); }

pid_t this_thread_id() {
  thread_local pid_t id = 0;
  [[maybe_unused]] static const int registered = pthread_atfork(nullptr, nullptr, [] { id = 0; });
  if (id == 0) id = gettid();
  return id;
}

std::string proc_entry(pid_t id, const std::string& name) {
  return "/proc/" + std::to_string(id) + "/" + name;
}

std::string contents_of(const std::string& path, size_t at_most) {
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file && errno == EMFILE) checked(-1, "open a file");
  std::string text;
  char block[16384];
  while (text.size() < at_most) {
    const ssize_t size = TEMP_FAILURE_RETRY(read(file.get(), block, sizeof block));
    if (size <= 0) break;
    text.append(block, size);
  }
  return text;
}

std::string link_target(const std::string& path) {
  char target[PATH_MAX];
  const ssize_t size = readlink(path.c_str(), target, sizeof target);
  return size < 0 ? "" : std::string(target, size);
}

std::vector<std::string> names_in(const std::string& directory) {
  std::vector<std::string> names;
  DIR* listing = opendir(directory.c_str());
  if (listing == nullptr) return names;
  while (const dirent* entry = readdir(listing)) {
    const std::string_view name = entry->d_name;
    if (name != "." && name != "..") names.emplace_back(name);
  }
  closedir(listing);
  std::sort(names.begin(), names.end());
  return names;
}

uint64_t number_after(std::string_view text, std::string_view label, int base) {
  size_t at = text.find(label);
  if (at != text.npos) at = text.find_first_not_of(" \t", at + label.size());
  uint64_t number = 0;
  if (at != text.npos) std::from_chars(text.data() + at, text.data() + text.size(), number, base);
  return number;
}

bool is_within(std::string_view path, std::string_view directory) {
  return path.starts_with(directory) &&
         (path.size() == directory.size() || path[directory.size()] == '/');
}

std::string_view after_last_slash(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

uint64_t hash_of_text(std::string_view text) {
  uint64_t hash = 0;
  for (const char letter : text) hash = SplitMix(hash ^ static_cast<uint8_t>(letter)).next();
  return hash;
}

uint64_t SplitMix::next() {
  state_ += 0x9E3779B97F4A7C15;
  return mix64(state_);
}

std::string SplitMix::bytes(size_t count) {
  std::string result(count, '\0');
  for (size_t at = 0; at < count; at += sizeof(uint64_t)) {
    const uint64_t word = next();
    std::memcpy(&result[at], &word, std::min(sizeof word, count - at));
  }
  return result;
}

}  // namespace ordain::runner
