#include "sim/run/export/trace_draft.h"

#include <cerrno>
#include <cstring>
#include <system_error>

namespace ordain {
namespace {

// Large enough that the system calls for a block cost little beside its formatting.
constexpr size_t kDraftBlockBytes = size_t{1} << 16;

struct PieceHeader {
  TraceDraft::Label label;
  uint64_t size = 0;
};

}  // namespace

// A run may fork, and a child that exits would write a buffer of the C library a second time.
TraceDraft::TraceDraft(std::FILE* file) : file_(file) { std::setvbuf(file_, nullptr, _IONBF, 0); }

void TraceDraft::add(const Label& label, std::string_view text) {
  const PieceHeader header{label, text.size()};
  block_.append(reinterpret_cast<const char*>(&header), sizeof header).append(text);
  if (block_.size() >= kDraftBlockBytes) write_block();
}

void TraceDraft::write_block() {
  const size_t size = block_.size();
  if (error_ == 0 && (std::fwrite(&size, sizeof size, 1, file_) != 1 ||
                      std::fwrite(block_.data(), 1, size, file_) != size))
    error_ = errno;
  ++blocks_;
  block_.clear();
}

void TraceDraft::read(void* into, size_t bytes) {
  if (std::fread(into, 1, bytes, file_) != bytes)
    throw std::system_error(EIO, std::generic_category());
}

void TraceDraft::for_each(const Visit& visit) {
  if (!block_.empty()) write_block();
  if (error_ != 0) throw std::system_error(error_, std::generic_category());
  if (std::fseek(file_, 0, SEEK_SET) != 0) throw std::system_error(errno, std::generic_category());
  std::string block;
  for (uint64_t i = 0; i < blocks_; ++i) {
    size_t size = 0;
    read(&size, sizeof size);
    block.resize(size);
    read(block.data(), size);
    for (std::string_view rest = block; !rest.empty();) {
      PieceHeader header;
      std::memcpy(&header, rest.data(), sizeof header);
      const std::string_view text = rest.substr(sizeof header, static_cast<size_t>(header.size));
      visit(header.label, text);
      rest.remove_prefix(sizeof header + text.size());
    }
  }
}

}  // namespace ordain
