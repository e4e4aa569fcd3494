#include "sim/explore/campaign/record_file.h"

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
  std::error_code none;
  const bool empty =
      !std::filesystem::is_regular_file(path, none) || std::filesystem::file_size(path, none) == 0;
  const Records known = read_records(path);
  if (!empty && !(accepts ? accepts(known.head) : known.head == head)) {
    throw InputError(option_, Problem{"", "\"" + path + "\" is not of this campaign",
                                      "the same scenarios, settings, strategy and first seed, or a "
                                      "new file",
                                      ""});
  }
  for (const std::string& record : known.items) take(record);
  file_.reset(std::fopen(path.c_str(), "ab"));
  if (!file_ || (!empty && ::truncate(path.c_str(), static_cast<off_t>(known.bytes)) != 0)) fail();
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
