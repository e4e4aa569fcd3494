#include "tools/programs/grader/zip.h"

#include <boost/crc.hpp>

#include "sim/base/error.h"

namespace ordain::grader {
namespace {

// The constants of PKWARE's APPNOTE, section 4.3.
constexpr uint32_t kLocalHeader = 0x04034b50, kCentralHeader = 0x02014b50, kZipEnd = 0x06054b50;
constexpr uint32_t kZipVersion = 20, kMadeOnUnix = 3 << 8, kUtf8Names = 1 << 11;
constexpr uint32_t kFirstOf1980 = 1 << 5 | 1, kRegularFileMode = 0100000;

template <int kBytes>
std::string little_endian(uint64_t number) {
  std::string out;
  for (int i = 0; i < kBytes; ++i) out += static_cast<char>(number >> (8 * i) & 0xFF);
  return out;
}

// Returns the fields that the local and the central header share.
std::string shared_zip_fields(const std::string& path, const std::string& contents) {
  boost::crc_32_type checksum;
  checksum.process_bytes(contents.data(), contents.size());
  const std::string size = little_endian<4>(contents.size());
  const std::string stored_at_midnight = little_endian<4>(0), no_extra = little_endian<2>(0);
  return little_endian<2>(kZipVersion) + little_endian<2>(kUtf8Names) + stored_at_midnight +
         little_endian<2>(kFirstOf1980) + little_endian<4>(checksum.checksum()) + size + size +
         little_endian<2>(path.size()) + no_extra;
}

}  // namespace

std::string zip_archive(const std::map<std::string, ZipEntry>& entries) {
  std::string out, directory;
  for (const auto& [path, entry] : entries) {
    const std::string fields = shared_zip_fields(path, entry.contents);
    const std::string no_comment_disk_or_attributes = little_endian<6>(0);
    directory += little_endian<4>(kCentralHeader) + little_endian<2>(kMadeOnUnix | kZipVersion) +
                 fields + no_comment_disk_or_attributes +
                 little_endian<4>(uint64_t{kRegularFileMode | entry.mode} << 16) +
                 little_endian<4>(out.size()) + path;
    out.append(little_endian<4>(kLocalHeader) + fields + path).append(entry.contents);
  }
  if (out.size() + directory.size() >= UINT32_MAX || entries.size() >= UINT16_MAX) {
    throw InputError("--out", Problem{"", "the files do not fit into a ZIP archive", "", ""});
  }
  const std::string files = little_endian<2>(entries.size()), one_disk = little_endian<4>(0);
  const std::string end = little_endian<4>(kZipEnd) + one_disk + files + files +
                          little_endian<4>(directory.size()) + little_endian<4>(out.size()) +
                          little_endian<2>(0);
  return std::move(out) + directory + end;
}

}  // namespace ordain::grader
