#include "sim/explore/campaign/record_file.h"

#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>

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

std::string read_file(const std::string& path) {
  if (!std::filesystem::is_regular_file(path)) return "";  // a device may have no end
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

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

Records read_records(const std::string& path) {
  const std::string bytes = read_file(path);
  Records out;
  try {
    WireReader in(bytes);
    while (!in.at_end()) {
      std::string record = in.text();
      if (in.number() != hash_bytes(record.data(), record.size())) break;
      out.bytes += record.size() + 16;
      out.head.empty() ? out.head = std::move(record) : out.items.emplace_back(std::move(record));
    }
  } catch (const std::out_of_range&) {  // the last record was cut off
  }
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
  if (!empty && ::truncate(path.c_str(), static_cast<off_t>(known.bytes)) != 0) fail();
  if (empty) append(framed(head));
  flush();
}

void RecordFile::fail() const {
  throw InputError(
      option_, Problem{"", "\"" + path_ + "\" cannot be written: " + std::strerror(errno), "", ""});
}

void RecordFile::append(const std::string& bytes) {
  if (std::fwrite(bytes.data(), 1, bytes.size(), file_.get()) != bytes.size()) fail();
}

void RecordFile::add(const std::string& record) { append(framed(record)); }

void RecordFile::flush() {
  if (std::fflush(file_.get()) != 0) fail();
}

}  // namespace ordain
