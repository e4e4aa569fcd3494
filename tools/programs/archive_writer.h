// Writes a tar or ZIP archive into memory. The same entries always give the same bytes.
#pragma once

#include <archive.h>
#include <archive_entry.h>

#include <clocale>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace ordain::programs {

using ArchiveEntry = std::unique_ptr<archive_entry, decltype(&archive_entry_free)>;

// `mode` has the file's type and its permissions.
ArchiveEntry make_archive_entry(const std::string& path, uint32_t mode, uint64_t size);

class ArchiveWriter {
 public:
  enum class Format : uint8_t { pax, zip };

  explicit ArchiveWriter(Format format);
  ArchiveWriter(const ArchiveWriter&) = delete;
  ArchiveWriter& operator=(const ArchiveWriter&) = delete;

  void begin(const ArchiveEntry& entry);
  void write(std::string_view data);  // zeros replace what is missing at the end of an entry
  uint64_t size() const { return bytes_.size(); }
  std::string finish();

 private:
  void check(int64_t status) const;

  std::string bytes_;
  std::unique_ptr<std::remove_pointer_t<locale_t>, decltype(&freelocale)> utf8_;
  std::unique_ptr<archive, decltype(&archive_write_free)> archive_;
};

}  // namespace ordain::programs
