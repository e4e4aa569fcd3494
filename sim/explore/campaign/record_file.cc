#include "sim/explore/campaign/record_file.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <optional>

#include "sim/base/error.h"
#include "sim/base/hash.h"
#include "sim/explore/campaign/wire.h"

namespace ordain {
namespace {

std::string framed(const std::string& record) {
  WireWriter out;
  out.text(record);
  out.number(hash_bytes(record.data(), record.size()));
  return out.take();
}

constexpr uint64_t kNumberBytes = sizeof(uint64_t), kFrameBytes = 2 * kNumberBytes;

class FrameReader {
 public:
  explicit FrameReader(const std::string& path) {
    std::error_code none;
    if (!std::filesystem::is_regular_file(path, none)) return;  // a device may have no end
    file_.open(path, std::ios::binary | std::ios::ate);
    if (file_) size_ = static_cast<uint64_t>(file_.tellg());
  }

  // Returns nothing if the record is cut off or damaged.
  std::optional<std::string> record_at(uint64_t offset) {
    if (offset > size_ || size_ - offset < kFrameBytes) return std::nullopt;
    const uint64_t length = number_at(offset);
    if (length > size_ - offset - kFrameBytes) return std::nullopt;
    std::string out = bytes_at(offset + kNumberBytes, length);
    if (number_at(offset + kNumberBytes + length) != hash_bytes(out.data(), out.size()))
      return std::nullopt;
    return out;
  }

  // Returns the copy that RecordFile::replace() has left at the end, if there is one.
  std::optional<std::string> spare_copy(uint64_t head_end) {
    const uint64_t end = size_ - kNumberBytes, offset = number_at(end);
    std::optional<std::string> out = offset >= head_end ? record_at(offset) : std::nullopt;
    return out && offset + out->size() + kFrameBytes == end ? out : std::nullopt;
  }

 private:
  std::string bytes_at(uint64_t offset, uint64_t length) {
    std::string out(length, '\0');
    file_.seekg(static_cast<std::streamoff>(offset));
    file_.read(out.data(), static_cast<std::streamsize>(length));
    return out;
  }
  uint64_t number_at(uint64_t offset) {
    return WireReader(bytes_at(offset, kNumberBytes)).number();
  }

  std::ifstream file_;
  uint64_t size_ = 0;
};

// Returns false if another process holds the lock. Waits briefly, because the workers of a killed
// campaign hold it until they end. A file system without locks is used without them.
bool lock_record_file(int file) {
  constexpr int kAttempts = 20, kPauseMicroseconds = 25'000;
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    if (::flock(file, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) return true;
    ::usleep(kPauseMicroseconds);
  }
  return false;
}

}  // namespace

std::string read_head_record(const std::string& path) {
  return FrameReader(path).record_at(0).value_or("");
}

Records read_records(const std::string& path) {
  FrameReader in(path);
  Records out{in.record_at(0).value_or(""), {}};
  if (out.head.empty()) return out;
  out.bytes = out.head.size() + kFrameBytes;
  if (std::optional<std::string> copy = in.spare_copy(out.bytes)) {
    out.items.push_back(std::move(*copy));
    out.is_half_replaced = true;
    return out;
  }
  while (std::optional<std::string> record = in.record_at(out.bytes))
    out.bytes += out.items.emplace_back(std::move(*record)).size() + kFrameBytes;
  return out;
}

RecordFile::RecordFile(const std::string& option, const std::string& path, const std::string& head,
                       const std::function<void(const std::string& record)>& take,
                       const std::function<bool(const std::string& found)>& accepts)
    : option_(option), path_(path) {
  file_.reset(std::fopen(path.c_str(), "ab"));
  if (!file_) fail();
  std::error_code none;
  const bool regular = std::filesystem::is_regular_file(path, none);
  if (regular && !lock_record_file(::fileno(file_.get()))) {
    throw InputError(option_,
                     Problem{"", "\"" + path + "\" is locked: another campaign is using it", "",
                             "wait for that campaign, or give each its own file"});
  }
  const bool empty = !regular || std::filesystem::file_size(path, none) == 0;
  const Records known = read_records(path);
  if (!empty && known.head.empty()) {
    throw InputError(option_, Problem{"", "\"" + path + "\" is damaged, or is not a campaign file",
                                      "", "name a new file"});
  }
  try {
    if (!empty && !(accepts ? accepts(known.head) : known.head == head)) {
      throw InputError(option_,
                       Problem{"", "\"" + path + "\" belongs to a different campaign",
                               "the same scenarios, settings, strategy and first seed, or a "
                               "new file",
                               ""});
    }
    for (const std::string& record : known.items) take(record);
  } catch (const std::out_of_range&) {
    throw InputError(
        option_, Problem{"", "\"" + path + "\" is damaged, or several files were joined into one",
                         "", "name a new file"});
  }
  head_end_ = (empty ? head : known.head).size() + kFrameBytes;
  if (empty) {
    add(head);
  } else if (known.is_half_replaced) {
    move_to_front(framed(known.items.front()));
  } else if (::truncate(path.c_str(), static_cast<off_t>(known.bytes)) != 0) {
    fail();
  }
}

void RecordFile::fail() const {
  throw InputError(
      option_, Problem{"", "\"" + path_ + "\" cannot be written: " + std::strerror(errno), "", ""});
}

void RecordFile::append(const std::string& bytes) {
  if (std::fwrite(bytes.data(), 1, bytes.size(), file_.get()) != bytes.size()) fail();
  if (std::fflush(file_.get()) != 0) fail();
}

void RecordFile::add(const std::string& record) { append(framed(record)); }

// A new file and a rename would lose the lock, and need a folder that can be written. So a copy of
// the record, followed by its offset, lies behind all others while they are being overwritten.
void RecordFile::replace(const std::string& record) {
  std::error_code not_regular;
  const uint64_t size = std::filesystem::file_size(path_, not_regular);
  if (not_regular) return add(record);
  const std::string frame = framed(record);
  const uint64_t offset = std::max<uint64_t>(size, head_end_ + frame.size());
  WireWriter end;
  end.number(offset);
  write_durably(offset, frame + end.take());
  move_to_front(frame);
}

void RecordFile::move_to_front(const std::string& frame) {
  write_durably(head_end_, frame);
  if (::ftruncate(::fileno(file_.get()), static_cast<off_t>(head_end_ + frame.size())) != 0) fail();
}

void RecordFile::write_durably(uint64_t offset, const std::string& bytes) {
  const int file = ::fileno(file_.get());
  if (::fcntl(file, F_SETFL, 0) != 0) fail();  // clears O_APPEND
  if (::fseeko(file_.get(), static_cast<off_t>(offset), SEEK_SET) != 0) fail();
  append(bytes);
  if (::fsync(file) != 0) fail();
}

}  // namespace ordain
