#include "tools/programs/archive_writer.h"

#include <stdexcept>

namespace ordain::programs {

ArchiveEntry make_archive_entry(const std::string& path, uint32_t mode, uint64_t size) {
  ArchiveEntry entry(archive_entry_new(), archive_entry_free);
  archive_entry_set_pathname(entry.get(), path.c_str());
  archive_entry_set_mode(entry.get(), mode);
  archive_entry_set_size(entry.get(), static_cast<int64_t>(size));
  return entry;
}

ArchiveWriter::ArchiveWriter(Format format)
    : utf8_(newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr), freelocale),
      archive_(archive_write_new(), archive_write_free) {
  if (format == Format::pax) {
    check(archive_write_set_format_pax(archive_.get()));
  } else {
    check(archive_write_set_format_zip(archive_.get()));
    check(
        archive_write_zip_set_compression_store(archive_.get()));  // independent of zlib's version
  }
  check(archive_write_set_bytes_per_block(archive_.get(), 0));
  const auto append = [](archive*, void* bytes, const void* data, size_t size) {
    static_cast<std::string*>(bytes)->append(static_cast<const char*>(data), size);
    return static_cast<la_ssize_t>(size);
  };
  check(archive_write_open(archive_.get(), &bytes_, nullptr, append, nullptr));
}

void ArchiveWriter::begin(const ArchiveEntry& entry) {
  const locale_t previous = uselocale(utf8_.get());  // libarchive takes the names' encoding from it
  const int status = archive_write_header(archive_.get(), entry.get());
  uselocale(previous);
  if (status != ARCHIVE_WARN) check(status);  // it warns of a name that is not UTF-8, and keeps it
}

void ArchiveWriter::write(std::string_view data) {
  check(archive_write_data(archive_.get(), data.data(), data.size()));
}

std::string ArchiveWriter::finish() {
  check(archive_write_close(archive_.get()));
  return std::move(bytes_);
}

void ArchiveWriter::check(int64_t status) const {
  if (status < 0) throw std::runtime_error(archive_error_string(archive_.get()));
}

}  // namespace ordain::programs
