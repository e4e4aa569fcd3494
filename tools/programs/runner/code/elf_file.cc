#include "tools/programs/runner/code/elf_file.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <set>

namespace ordain::runner::code {
namespace {

constexpr size_t kMostHeaders = 1000, kLongestSymbol = 1000;
constexpr uint64_t kLargestElfFile = UINT32_MAX;

// Returns "" if the file is too short. A mapping would raise SIGBUS if the file shrank.
std::string read_file_range(int descriptor, uint64_t offset, uint64_t size) {
  std::string out(size, '\0');
  for (uint64_t done = 0; done < size;) {
    const ssize_t count = pread(descriptor, &out[done], size - done, off_t(offset + done));
    if (count == 0 || (count < 0 && errno != EINTR)) return {};
    if (count > 0) done += count;
  }
  return out;
}

// Takes a common information entry of .eh_frame, from its version on. Returns whether its
// functions' bounds are relative numbers of four bytes, as compilers write them. A signal frame
// ("zRS") starts a byte before its code.
bool has_plain_bounds(std::string_view entry) {
  constexpr uint8_t kRelativeFourBytes = 0x1B;
  const std::string_view kind = string_at(entry, 1);
  if (kind != "zR" && kind != "zPR" && kind != "zPLR") return false;
  entry = bytes_from(entry, kind.size() + 2);
  for (int skipped = 0; skipped < 3; ++skipped) take_varint(entry);  // two factors and a register
  const uint64_t size = take_varint(entry);
  return value_at<uint8_t>(entry, size - 1) == kRelativeFourBytes;
}

}  // namespace

std::string_view string_at(std::string_view bytes, uint64_t at) {
  const std::string_view rest = bytes_from(bytes, at).substr(0, kLongestSymbol);
  return rest.substr(0, rest.find('\0'));
}

uint32_t take_varint(std::string_view& bytes) {
  uint32_t value = 0;
  for (int shift = 0; shift < 32 && !bytes.empty(); shift += 7) {
    const uint32_t byte = uint8_t(bytes.front());
    bytes.remove_prefix(1);
    value |= (byte & 0x7F) << shift;
    if (byte < 0x80) break;
  }
  return value;
}

void sort_by_address(Functions& functions) {
  std::stable_sort(functions.begin(), functions.end(),
                   [](const Function& a, const Function& b) { return a.begin < b.begin; });
}

const Function* function_at(const Functions& sorted, uint64_t address) {
  const auto next = std::partition_point(sorted.begin(), sorted.end(),
                                         [&](const Function& f) { return f.begin <= address; });
  return next != sorted.begin() && next[-1].contains(address) ? &next[-1] : nullptr;
}

ElfFile::ElfFile(int descriptor, Processor processor) : descriptor_(descriptor) {
  const std::string start = read_file_range(descriptor, 0, sizeof header_);
  const auto header = value_at<Elf64_Ehdr>(start, 0);
  struct stat file {};
  if (!start.starts_with(ELFMAG) || header.e_ident[EI_CLASS] != ELFCLASS64 ||
      (header.e_machine != EM_X86_64 && processor != Processor::any) ||
      header.e_ident[EI_DATA] != ELFDATA2LSB ||
      std::max(header.e_shnum, header.e_phnum) > kMostHeaders || fstat(descriptor, &file) != 0 ||
      uint64_t(file.st_size) > kLargestElfFile) {
    return;
  }
  header_ = header;
  read_headers(file.st_size);
}

void ElfFile::read_headers(uint64_t file_size) {
  uint64_t room = file_size;  // overlapping sections could exhaust memory
  const std::string headers =
      read_file_range(descriptor_, header_.e_shoff, header_.e_shnum * sizeof(Elf64_Shdr));
  for (size_t at = 0; at < headers.size(); at += sizeof(Elf64_Shdr)) {
    const auto header = value_at<Elf64_Shdr>(headers, at);
    if (at == 0 || header.sh_type == SHT_NOBITS) {
      sections_.emplace_back();
    } else if (header.sh_size <= room) {
      room -= header.sh_size;
      sections_.push_back({header});
    } else {
      return sections_.clear();
    }
  }
  const std::string_view names = bytes(section(header_.e_shstrndx));
  for (Section& each : sections_) each.name = string_at(names, each.header.sh_name);
  const std::string segments =
      read_file_range(descriptor_, header_.e_phoff, header_.e_phnum * sizeof(Elf64_Phdr));
  for (size_t at = 0; at < segments.size(); at += sizeof(Elf64_Phdr)) {
    const auto segment = value_at<Elf64_Phdr>(segments, at);
    if (segment.p_type == PT_LOAD && (segment.p_flags & (PF_X | PF_W)) == PF_X) {
      code_.push_back(segment);
    }
  }
}

std::vector<ElfFile::Pointer> ElfFile::read_relocations() const {
  std::vector<Pointer> out;
  for (const Section& table : sections_) {
    if (table.header.sh_type != SHT_RELA || (table.header.sh_flags & SHF_ALLOC) == 0) continue;
    const Section& linked = section(table.header.sh_link);
    const std::string_view entries = bytes(table), symbols = bytes(linked);
    const std::string_view names = bytes(section(linked.header.sh_link));
    for (size_t at = 0; at < entries.size(); at += sizeof(Elf64_Rela)) {
      const auto entry = value_at<Elf64_Rela>(entries, at);
      const auto symbol =
          value_at<Elf64_Sym>(symbols, ELF64_R_SYM(entry.r_info) * sizeof(Elf64_Sym));
      out.push_back(
          {entry.r_offset, symbol.st_value + entry.r_addend, string_at(names, symbol.st_name)});
    }
  }
  std::stable_sort(out.begin(), out.end(),
                   [](const Pointer& a, const Pointer& b) { return a.address < b.address; });
  return out;
}

const ElfFile::Section& ElfFile::section(size_t index) const {
  static const Section none{};
  return index < sections_.size() ? sections_[index] : none;
}

std::string_view ElfFile::bytes(const Section& section) const {
  if (section.header.sh_size == 0) return {};
  if (!section.contents) {
    section.contents =
        read_file_range(descriptor_, section.header.sh_offset, section.header.sh_size);
  }
  return *section.contents;
}

const ElfFile::Section& ElfFile::section_at(uint64_t address) const {
  for (const Section& each : sections_) {
    const Elf64_Shdr& header = each.header;
    if ((header.sh_flags & SHF_ALLOC) != 0 && address - header.sh_addr < header.sh_size)
      return each;
  }
  return section(0);
}

std::string_view ElfFile::bytes_at(uint64_t address) const {
  const Section& found = section_at(address);
  return bytes_from(bytes(found), address - found.header.sh_addr);
}

ElfFile::Pointer ElfFile::pointer_at(uint64_t address) const {
  if (!relocated_) relocated_ = read_relocations();
  const auto found = std::partition_point(relocated_->begin(), relocated_->end(),
                                          [&](const Pointer& p) { return p.address < address; });
  if (found != relocated_->end() && found->address == address) return *found;
  return {address, value_at<uint64_t>(bytes_at(address), 0)};
}

bool ElfFile::has_constant(std::string_view text) const {
  constexpr uint64_t kBlock = 1 << 16;
  for (const Section& each : sections_) {
    if (each.name != ".rodata") continue;
    for (uint64_t at = 0; at < each.header.sh_size; at += kBlock) {
      const uint64_t size = std::min(kBlock + text.size(), each.header.sh_size - at);
      const std::string block = read_file_range(descriptor_, each.header.sh_offset + at, size);
      if (memmem(block.data(), block.size(), text.data(), text.size()) != nullptr) return true;
    }
  }
  return false;
}

bool ElfFile::is_code(const Function& function) const {
  return function.end - function.begin - 1 < bytes_at(function.begin).size() &&
         offset_at(function.begin) && offset_at(function.end - 1);
}

// The loader ignores sections, so they must agree with the segments.
std::optional<uint64_t> ElfFile::offset_at(uint64_t address) const {
  const Elf64_Shdr& header = section_at(address).header;
  const uint64_t offset = header.sh_offset + address - header.sh_addr;
  if ((header.sh_flags & SHF_EXECINSTR) == 0 || address_of(offset) != address) return std::nullopt;
  return offset;
}

std::optional<uint64_t> ElfFile::address_of(uint64_t offset) const {
  for (const Elf64_Phdr& segment : code_) {
    const uint64_t inside = offset - segment.p_offset;
    if (inside < segment.p_filesz) return segment.p_vaddr + inside;
  }
  return std::nullopt;
}

Elf64_Sym ElfFile::exported(std::string_view name) const {
  for (const Section& table : sections_) {
    if (table.header.sh_type != SHT_DYNSYM) continue;
    const std::string_view symbols = bytes(table), names = bytes(section(table.header.sh_link));
    for (size_t at = 0; at < symbols.size(); at += sizeof(Elf64_Sym)) {
      const auto symbol = value_at<Elf64_Sym>(symbols, at);
      if (symbol.st_shndx != SHN_UNDEF && string_at(names, symbol.st_name) == name) return symbol;
    }
  }
  return {};
}

Functions ElfFile::named_functions() const {
  Functions found;
  for (const Section& table : sections_) {
    if (table.header.sh_type != SHT_SYMTAB && table.header.sh_type != SHT_DYNSYM) continue;
    const std::string_view symbols = bytes(table), names = bytes(section(table.header.sh_link));
    for (size_t at = 0; at < symbols.size(); at += sizeof(Elf64_Sym)) {
      const auto symbol = value_at<Elf64_Sym>(symbols, at);
      if (ELF64_ST_TYPE(symbol.st_info) != STT_FUNC || symbol.st_size == 0) continue;
      found.push_back(
          {symbol.st_value, symbol.st_value + symbol.st_size, string_at(names, symbol.st_name)});
    }
  }
  sort_by_address(found);
  return found;
}

Functions ElfFile::unwound_functions() const {
  Functions found;
  for (const Section& table : sections_) {
    if (table.name != ".eh_frame") continue;
    const std::string_view contents = bytes(table);
    std::set<uint64_t> plain;
    // An entry has its length, and then 0 or the distance back to its common information entry.
    for (uint64_t at = 0; const auto length = value_at<uint32_t>(contents, at);
         at += 4 + uint64_t{length}) {
      const std::string_view entry = bytes_from(contents, at + 4).substr(0, length);
      if (entry.size() < length) break;
      const auto distance = value_at<uint32_t>(entry, 0);
      if (distance == 0) {
        if (has_plain_bounds(bytes_from(entry, 4))) plain.insert(at);
      } else if (plain.contains(at + 4 - distance)) {
        const uint64_t begin = table.header.sh_addr + at + 8 + value_at<int32_t>(entry, 4);
        found.push_back({begin, begin + value_at<uint32_t>(entry, 8)});
      }
    }
  }
  return found;
}

}  // namespace ordain::runner::code
