#include "tools/programs/runner/files/file_calls.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <climits>
#include <cstring>

#include "sim/base/json_writer.h"
#include "sim/base/text.h"
#include "tools/programs/runner/call_table.h"
#include "tools/programs/runner/files/file_call_watch.h"
#include "tools/programs/runner/files/paths.h"

namespace ordain::runner {
namespace {

enum class FileUse : uint8_t { look, read, write, change };

// `arguments` has a letter for each argument:
//
//   f  descriptor   d  directory of the next path   p  path      s  other string
//   o  open flags   b  number of bytes              v  iovecs    @  offset
//   n  number       x  other flags                  m  mode      -  not shown
struct FileCallShape {
  std::string_view names, arguments;
  FileUse use = FileUse::look;
};

constexpr FileCallShape kFileCallShapes[] = {
    {" open ", "po"},
    {" openat ", "dpo"},
    {" stat lstat access readlink chdir ", "p"},
    {" newfstatat statx faccessat faccessat2 readlinkat ", "dp"},
    {" fsync fdatasync syncfs getdents64 ", "f"},
    {" ftruncate ", "fb"},
    {" fallocate ", "fx@b"},
    {" flock ", "fx"},
    {" fchmod ", "fm"},
    {" mmap ", "-b-xf@"},
    {" sendfile ", "ff-b"},
    {" copy_file_range ", "f-f-b"},
    {" read ", "f-b", FileUse::read},
    {" readv ", "fv", FileUse::read},
    {" pread64 ", "f-b@", FileUse::read},
    {" write sendto ", "f-b", FileUse::write},
    {" sendmsg sendmmsg ", "f", FileUse::write},
    {" writev ", "fv", FileUse::write},
    {" pwrite64 ", "f-b@", FileUse::write},
    {" pwritev ", "fv-@", FileUse::write},
    {" pwritev2 ", "fv-@-x", FileUse::write},
    {" sync ", "", FileUse::change},
    {" msync ", "-bx", FileUse::change},
    {" io_submit ", "-n", FileUse::change},
    {" creat mkdir rmdir unlink ", "p", FileUse::change},
    {" mkdirat unlinkat ", "dp", FileUse::change},
    {" truncate ", "pb", FileUse::change},
    {" chmod ", "pm", FileUse::change},
    {" fchmodat ", "dpm", FileUse::change},
    {" rename link ", "pp", FileUse::change},
    {" renameat linkat ", "dpdp", FileUse::change},
    {" renameat2 ", "dpdpx", FileUse::change},
    {" symlink ", "sp", FileUse::change},
    {" symlinkat ", "sdp", FileUse::change},
};

std::string open_flag_names(int flags) {
  // O_SYNC includes O_DSYNC, and O_TMPFILE includes O_DIRECTORY.
  constexpr std::pair<int, const char*> kNames[] = {
      {O_CREAT, "O_CREAT"},       {O_EXCL, "O_EXCL"},       {O_TRUNC, "O_TRUNC"},
      {O_APPEND, "O_APPEND"},     {O_SYNC, "O_SYNC"},       {O_DSYNC, "O_DSYNC"},
      {O_DIRECT, "O_DIRECT"},     {O_TMPFILE, "O_TMPFILE"}, {O_DIRECTORY, "O_DIRECTORY"},
      {O_NOFOLLOW, "O_NOFOLLOW"}, {O_PATH, "O_PATH"}};
  const int access = flags & O_ACCMODE;
  std::string out = access == O_RDONLY ? "O_RDONLY" : access == O_WRONLY ? "O_WRONLY" : "O_RDWR";
  for (const auto& [bits, name] : kNames) {
    if ((flags & bits) != bits) continue;
    out.append("|").append(name);
    flags &= ~bits;
  }
  return out;
}

std::string digits_in_base(uint32_t value, int base) {
  std::array<char, 16> text{};
  return {text.data(), std::to_chars(text.data(), text.data() + text.size(), value, base).ptr};
}

// Reads a call's arguments before its handler can change them. It uses only /proc and the program's
// memory, because the runner's own resolution of paths has effects on the machine.
class FileCallText {
 public:
  FileCallText(const Call& call, const FileCallShape& shape)
      : call_(call), use_(shape.use), is_listed_(use_ == FileUse::change) {
    for (size_t i = 0; i < shape.arguments.size(); ++i) add(shape.arguments[i], i);
    if (use_ == FileUse::write && !is_listed_) {
      is_listed_ = is_send_ = call.machine.network ? is_socket() : call.integer(0) == STDOUT_FILENO;
    } else if (is_listed_ && (use_ == FileUse::read || use_ == FileUse::write)) {
      locate_transfer();
    }
    if (offset_ >= 0) parts_.push_back("offset " + std::to_string(offset_));
  }

  void report(const std::string& name) const {
    if (!is_listed_) return;
    std::string text = name + "(" + join(parts_, ", ") + ")";
    const std::optional<long> result = call_.tracee.is_in_call() ? kernel_result_ : call_.result();
    if (result && *result >= 0) text += " = " + std::to_string(*result);
    if (result && *result < 0) text.append(" fails: ").append(std::strerror(int(-*result)));
    if (!call_.process.guest.empty()) text += " (by " + call_.process.guest + ')';
    FileCallWatch::report({call_.machine.node, std::move(text), is_send_,
                           use_ == FileUse::read || call_.number == SYS_mmap ? inode_ : 0,
                           use_ == FileUse::write ? inode_ : 0, is_append_});
  }

 private:
  std::string proc_file(const char* folder, int descriptor) const {
    return proc_entry(call_.process.real, folder + std::to_string(descriptor));
  }
  bool is_socket() const { return call_.process.emulated.contains(call_.integer(0)); }

  // Returns the path by which the program knows one of the node's own open files, or "".
  std::string own_path(int descriptor) const {
    const auto inner = call_.machine.folder.inner_path(link_target(proc_file("fd/", descriptor)));
    return inner ? own_path_as_seen(call_.machine, *inner) : "";
  }

  static std::string quoted(const std::string& path) {
    if (!is_within(path, kHome)) return to_json(path);
    return to_json(path.size() > sizeof kHome ? path.substr(sizeof kHome) : ".");
  }

  void add_descriptor(int descriptor) {
    const std::string path = own_path(descriptor);
    is_listed_ = is_listed_ || !path.empty();
    if (struct stat status{};
        !path.empty() && stat(proc_file("fd/", descriptor).c_str(), &status) == 0)
      inode_ = call_.machine.folder.number_of(status);
    const std::string other = is_socket() ? " socket" : "";
    parts_.push_back(std::to_string(descriptor) + (path.empty() ? other : " " + quoted(path)));
  }

  void add_path(std::string path) {
    const std::string base =
        directory_ == AT_FDCWD ? call_.process.directory : own_path(directory_);
    if (!path.empty() && !path.starts_with('/') && !base.empty()) path = base + "/" + path;
    is_listed_ = is_listed_ || is_within(path, kHome);
    is_device_ = is_within(path, "/dev") && !is_within(path, "/dev/shm");
    parts_.push_back(quoted(path));
  }

  void add_bytes(uint64_t size) {
    size_ = size;
    parts_.push_back(std::to_string(size) + (size == 1 ? " byte" : " bytes"));
  }

  uint64_t vector_size(size_t index) const {
    std::vector<iovec> buffers(std::min<uint64_t>(call_.arguments[index + 1], IOV_MAX));
    call_.tracee.read(call_.arguments[index], buffers.data(), buffers.size() * sizeof(iovec));
    uint64_t size = 0;
    for (const iovec& buffer : buffers) size += buffer.iov_len;
    return size;
  }

  void add(char kind, size_t index) {
    const uint64_t value = call_.arguments[index];
    const int integer = call_.integer(index);
    if (kind == 'f') add_descriptor(integer);
    if (kind == 'd') directory_ = integer;
    if (kind == 'p') add_path(call_.tracee.read_path(value).value_or(""));
    if (kind == 's') parts_.push_back(to_json(call_.tracee.read_path(value).value_or("")));
    if (kind == 'b') add_bytes(value);
    if (kind == 'v') add_bytes(vector_size(index));
    if (kind == '@') offset_ = static_cast<int64_t>(value);
    if (kind == 'n') parts_.push_back(std::to_string(integer));
    if (kind == 'x' && integer != 0) parts_.push_back("flags 0x" + digits_in_base(integer, 16));
    if (kind == 'm') parts_.push_back("0" + digits_in_base(integer, 8));
    if (kind != 'o') return;
    parts_.push_back(open_flag_names(integer));
    is_listed_ = is_listed_ || (!is_device_ && (integer & (O_ACCMODE | O_CREAT)) != O_RDONLY);
  }

  // The kernel executes a read after the runner has let it pass, but its result is known before.
  void locate_transfer() {
    struct stat status {};
    const int descriptor = call_.integer(0);
    if (stat(proc_file("fd/", descriptor).c_str(), &status) != 0 || !S_ISREG(status.st_mode))
      return;
    const std::string details = contents_of(proc_file("fdinfo/", descriptor));
    const uint64_t flags = number_after(details, "flags:", 8);
    if (offset_ < 0) offset_ = static_cast<int64_t>(number_after(details, "pos:", 10));
    if (use_ == FileUse::write) {
      is_append_ = (flags & O_APPEND) != 0;
      if (is_append_) offset_ = status.st_size;
      return;
    }
    const uint64_t rest = std::max<int64_t>(status.st_size - offset_, 0);
    kernel_result_ = (flags & O_ACCMODE) == O_WRONLY ? -EBADF : long(std::min(size_, rest));
  }

  const Call& call_;
  FileUse use_;
  bool is_listed_, is_send_ = false, is_device_ = false, is_append_ = false;
  std::vector<std::string> parts_;
  int directory_ = AT_FDCWD;
  int64_t offset_ = -1;
  uint64_t size_ = 0, inode_ = 0;
  std::optional<long> kernel_result_;
};

}  // namespace

Outcome handle_watched_call(Call& call, Outcome (*handle)(Call&)) {
  if (!FileCallWatch::is_on()) return handle(call);
  const std::string name = call_name(call.number), word = ' ' + name + ' ';
  for (const FileCallShape& shape : kFileCallShapes) {
    if (shape.names.find(word) == std::string_view::npos) continue;
    const FileCallText text(call, shape);
    const Outcome outcome = handle(call);
    // A call that waits is handled again later.
    if (outcome == Outcome::resume || !call.tracee.is_in_call()) text.report(name);
    return outcome;
  }
  return handle(call);
}

}  // namespace ordain::runner
