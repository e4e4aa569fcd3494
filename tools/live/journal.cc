#include "tools/live/journal.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <system_error>

#include "sim/base/rng.h"
#include "sim/platform/platform.h"
#include "tools/live/frame.h"
#include "tools/live/messages.h"

namespace ordain::live {
namespace {

namespace fs = std::filesystem;

// The value comes last: a torn record still says where it stands.
struct RecordOperation {
  EffectKind kind = EffectKind::put;
  uint8_t area = 0;
  uint64_t index = 0;
  Record record;
};
BOOST_DESCRIBE_STRUCT(RecordOperation, (), (kind, area, index, record))
struct Place {
  EffectKind kind = EffectKind::put;
  uint8_t area = 0;
  uint64_t index = 0;
};
BOOST_DESCRIBE_STRUCT(Place, (), (kind, area, index))
constexpr size_t kPlaceBytes = 3 * sizeof(uint64_t);

struct JournalHead {
  uint64_t kind = 0x324C4E524A44524F;  // "ORDJRNL2"
  uint64_t acknowledged = 0;
  uint64_t checksum = 0;
  uint64_t expected() const { return mix64(kind + mix64(acknowledged)); }
};

// Fail-stop: a node whose disk may not hold what it wrote must not go on.
void check(bool worked, const std::string& path) {
  if (!worked) throw std::system_error(errno, std::generic_category(), path);
}

std::string contents_of(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

void carry_out(const RecordOperation& one, Durable& contents) {
  contents.apply(one.kind, one.area, one.index, one.record.value);
  DurableArea& area = contents.mutable_area(one.area);
  if (one.kind == EffectKind::put) area.single = one.record;
  if (one.kind == EffectKind::append) area.log.back() = one.record;
}

// What a crash has left of the last record: of one that was to be appended, that it was there.
bool keep_torn(std::string_view rest, Durable& contents) {
  const std::string_view begun = begun_frame(rest);
  if (begun.size() < kPlaceBytes) return false;
  const std::optional<Place> place = read_as<Place>(begun.substr(0, kPlaceBytes));
  if (!place || place->kind != EffectKind::append) return false;
  const DurableArea& area = contents.area(place->area);
  if (!area.log.empty() && place->index != area.first_index + area.log.size()) return false;
  contents.apply(place->kind, place->area, place->index, {}, true);
  return true;
}

}  // namespace

Journal::Journal(std::string path, const Catalogue& catalogue, bool must)
    : catalogue_(catalogue), path_(std::move(path)) {
  const bool there = fs::exists(path_);
  if (must && !there) throw DamagedFile(path_ + " is missing");
  if (there) read(contents_of(path_));
}

Journal::~Journal() {
  if (file_ >= 0) ::close(file_);
}

void Journal::read(std::string_view bytes) {
  const auto damaged = [&](const std::string& what, uint64_t at) {
    return DamagedFile(path_ + " is damaged: " + what + " at byte " + std::to_string(at));
  };
  JournalHead head;
  const uint64_t size = bytes.size();
  if (size < sizeof head) throw damaged("unexpected end of file", size);
  std::memcpy(&head, bytes.data(), sizeof head);
  if (head.kind != JournalHead().kind) throw damaged("an unsupported format version", 0);
  if (head.checksum != head.expected()) throw damaged("a wrong checksum", 8);
  if (head.acknowledged > size) throw damaged("unexpected end of file", size);
  std::string_view rest = bytes.substr(sizeof head);
  for (std::string_view frame;;) {
    const uint64_t at = size - rest.size();
    if (take_frame(rest, frame) != Framing::whole) {
      if (at < head.acknowledged) throw damaged("an incomplete record", at);
      torn_ = keep_torn(rest, contents_);
      return;
    }
    const auto operation = read_as<RecordOperation>(frame, catalogue_);
    if (!operation) throw damaged("an unknown record", at);
    carry_out(*operation, contents_);
  }
}

void Journal::begin(const Durable& contents) {
  const std::string next = path_ + ".new";
  file_ = ::open(next.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  check(file_ >= 0, next);
  append(std::string(sizeof(JournalHead), '\0'));
  std::string bytes;
  const auto hold = [&](EffectKind kind, size_t area, uint64_t index, const Record& record) {
    const RecordOperation one{kind, static_cast<uint8_t>(area), index, record};
    append_frame(bytes, live::bytes_of(one, catalogue_));
  };
  for (size_t i = 0; i < contents.area_count(); ++i) {
    const DurableArea& area = contents.area(static_cast<uint8_t>(i));
    if (area.single.value) hold(EffectKind::put, i, 0, area.single);
    hold(EffectKind::truncate_before, i, area.first_index, {});
    for (size_t j = 0; j < area.log.size(); ++j)
      hold(EffectKind::append, i, area.first_index + j, area.log[j]);
  }
  append(bytes);
  sync();
  check(platform::sync_data(file_), next);  // the head, too
  fs::rename(next, path_);
  const int folder = ::open(fs::path(path_).parent_path().c_str(), O_RDONLY | O_CLOEXEC);
  check(folder >= 0, path_);
  const bool synced = ::fsync(folder) == 0;
  ::close(folder);
  check(synced, path_);
}

std::string Journal::bytes_of(const std::vector<Effect>& operations) const {
  std::string out;
  for (const Effect& one : operations) {
    const RecordOperation operation{one.kind, one.name, one.number, {one.payload}};
    append_frame(out, live::bytes_of(operation, catalogue_));
  }
  return out;
}

void Journal::append(std::string_view bytes) {
  length_ += bytes.size();
  while (!bytes.empty()) {
    const ssize_t written = ::write(file_, bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    check(written > 0, path_);
    bytes.remove_prefix(static_cast<size_t>(written));
  }
}

void Journal::sync() {
  check(platform::sync_data(file_), path_);
  acknowledge();
}

// It reaches the platter with the next write; until then the page cache keeps it, also for whoever
// comes after a killed process.
void Journal::acknowledge() {
  JournalHead head;
  head.acknowledged = length_;
  head.checksum = head.expected();
  check(::pwrite(file_, &head, sizeof head, 0) == sizeof head, path_);
}

}  // namespace ordain::live
