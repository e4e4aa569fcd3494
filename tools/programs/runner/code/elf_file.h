// The sections, symbols, relocations and unwind table of a 64-bit ELF file.
//
// The file may be damaged, so whatever lies outside its section reads as empty or as zero.
#pragma once

#include <elf.h>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ordain::runner::code {

inline std::string_view bytes_from(std::string_view bytes, uint64_t at) {
  return bytes.substr(std::min<uint64_t>(at, bytes.size()));
}

template <class T>
T value_at(std::string_view bytes, uint64_t at) {
  T value{};
  bytes_from(bytes, at).copy(reinterpret_cast<char*>(&value), sizeof value);
  return value;
}

std::string_view string_at(std::string_view bytes, uint64_t at);  // cuts a very long one short
uint32_t take_varint(std::string_view& bytes);

struct Function {
  bool contains(uint64_t address) const { return begin <= address && address < end; }

  uint64_t begin = 0, end = 0;
  std::string_view name{};
  uint64_t go_record = 0;  // its position in Go's table; 0 for other languages
};
using Functions = std::vector<Function>;

void sort_by_address(Functions& functions);
const Function* function_at(const Functions& sorted, uint64_t address);  // or null

// Sections are read from the descriptor at their first use, and stay valid for as long as this
// object.
class ElfFile {
 public:
  struct Section {
    Elf64_Shdr header{};
    std::string_view name{};
    mutable std::optional<std::string> contents{};  // for bytes()
  };
  // A pointer as the dynamic loader will set it, without the address at which it loads the file.
  struct Pointer {
    uint64_t address = 0, value = 0;
    std::string_view symbol{};
  };

  enum class Processor : uint8_t { x86_64, any };

  // Any other kind of file has no sections.
  explicit ElfFile(int descriptor, Processor processor = Processor::x86_64);
  ElfFile(const ElfFile&) = delete;
  ElfFile& operator=(const ElfFile&) = delete;

  bool has_fixed_addresses() const { return header_.e_type == ET_EXEC; }
  const std::vector<Section>& sections() const { return sections_; }
  const Section& section_at(uint64_t address) const;  // an empty one if there is none
  std::string_view bytes(const Section& section) const;
  std::string_view bytes_at(uint64_t address) const;  // up to the end of its section
  Pointer pointer_at(uint64_t address) const;
  bool has_constant(std::string_view text) const;  // in .rodata, which it does not keep in memory

  // These three know only code that is mapped executable and not writable.
  bool is_code(const Function& function) const;
  std::optional<uint64_t> offset_at(uint64_t address) const;
  std::optional<uint64_t> address_of(uint64_t offset) const;

  Elf64_Sym exported(std::string_view name) const;  // all zero if the file does not define it
  Functions named_functions() const;                // from the symbol tables, sorted
  Functions unwound_functions() const;              // from .eh_frame

 private:
  void read_headers(uint64_t file_size);
  std::vector<Pointer> read_relocations() const;  // sorted
  const Section& section(size_t index) const;     // an empty one if there is none

  int descriptor_;
  Elf64_Ehdr header_{};
  std::vector<Section> sections_;
  std::vector<Elf64_Phdr> code_;
  mutable std::optional<std::vector<Pointer>> relocated_;  // for pointer_at()
};

}  // namespace ordain::runner::code
