#include "tools/programs/runner/files/sparse_files.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

namespace ordain::runner {
namespace {

constexpr uint64_t kSparsePage = FileContents::kPage;

void set_file_size(const Descriptor& file, uint64_t size) {
  checked(TEMP_FAILURE_RETRY(ftruncate(file.get(), size)), "resize a node's file");
}

}  // namespace

Descriptor open_to_read(const std::string& path) {
  return Descriptor(checked(open(path.c_str(), O_RDONLY | O_CLOEXEC), "open a node's file"));
}

uint64_t size_of(const Descriptor& file) {
  struct stat status {};
  fstat(file.get(), &status);
  return status.st_size;
}

std::string read_at(const Descriptor& file, uint64_t offset, uint64_t size) {
  std::string data(size, '\0');
  uint64_t done = 0;
  for (long got = 1; done < size && got > 0; done += got) {
    got = checked(TEMP_FAILURE_RETRY(pread(file.get(), &data[done], size - done, offset + done)),
                  "read a node's file");
  }
  data.resize(done);
  return data;
}

void write_at(const Descriptor& file, uint64_t offset, std::string_view data) {
  while (!data.empty()) {
    const long size = TEMP_FAILURE_RETRY(pwrite(file.get(), data.data(), data.size(), offset));
    data.remove_prefix(checked(size, "write a node's file"));
    offset += size;
  }
}

void for_each_page(const Descriptor& file, const PageVisitor& visit) {
  constexpr uint64_t kBlock = 16 * kSparsePage;
  for (uint64_t at = 0;; at += kBlock) {
    const off_t found = lseek(file.get(), at, SEEK_DATA);
    if (found < 0) return;
    at = found / kSparsePage * kSparsePage;
    const std::string block = read_at(file, at, kBlock);
    for (uint64_t start = 0; start < block.size(); start += kSparsePage) {
      const std::string_view page = std::string_view(block).substr(start, kSparsePage);
      if (!visit((at + start) / kSparsePage, page)) return;
    }
  }
}

FileContents read_contents(const Descriptor& file) {
  FileContents contents{size_of(file)};
  for_each_page(file, [&](uint64_t index, std::string_view page) {
    contents.write(index * kSparsePage, FileContents::without_trailing_zeros(page));
    return true;
  });
  return contents;
}

void write_contents(const FileContents& from, const Descriptor& to) {
  set_file_size(to, from.size);
  for (const auto& [index, page] : from.pages) write_at(to, index * kSparsePage, page.view());
}

void copy_contents(const Descriptor& from, const Descriptor& to) {
  set_file_size(to, size_of(from));
  for_each_page(from, [&](uint64_t index, std::string_view page) {
    write_at(to, index * kSparsePage, FileContents::without_trailing_zeros(page));
    return true;
  });
}

void punch_hole(const Descriptor& file, uint64_t offset, uint64_t size) {
  constexpr int kMode = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
  if (TEMP_FAILURE_RETRY(fallocate(file.get(), kMode, offset, size)) == 0) return;
  // The host's file system has no such call.
  const Descriptor own(
      checked(open(file.link().c_str(), O_RDWR | O_CLOEXEC), "open a node's file"));
  for_each_page(own, [&](uint64_t index, std::string_view page) {
    const uint64_t start = index * kSparsePage;
    const uint64_t from = std::max(offset, start);
    const uint64_t to = std::min(offset + size, start + page.size());
    if (from < to) write_at(own, from, std::string(to - from, '\0'));
    return start < offset + size;
  });
}

}  // namespace ordain::runner
