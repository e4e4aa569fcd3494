#include "tools/programs/runner/code/elf_file.h"

#include <dwarf.h>
#include <sys/stat.h>

#include <set>

namespace ordain::runner::code {
namespace {

constexpr size_t kMostHeaders = 1000, kLongestSymbol = 1000;
constexpr uint64_t kLargestElfFile = UINT32_MAX;

// Returns whether its functions' bounds are relative numbers of four bytes, as compilers write
// them. A signal frame ("zRS") starts a byte before its code.
bool has_plain_bounds(const Dwarf_CIE& entry) {
  const std::string_view kind = entry.augmentation;
  return (kind == "zR" || kind == "zPR" || kind == "zPLR") && entry.augmentation_data_size > 0 &&
         entry.augmentation_data[entry.augmentation_data_size - 1] ==
             (DW_EH_PE_pcrel | DW_EH_PE_sdata4);
}

}  // namespace

std::string_view string_at(std::string_view bytes, uint64_t at) {
  const std::string_view rest = bytes_from(bytes, at).substr(0, kLongestSymbol);
  return rest.substr(0, rest.find('\0'));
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

// The file is read, because a mapping would raise SIGBUS if the file shrank.
ElfFile::ElfFile(int descriptor) : elf_(libraries().elf_begin(descriptor, ELF_C_READ, nullptr)) {
  const Elf64_Ehdr* header = libraries().elf64_getehdr(elf_);
  struct stat file {};
  if (header == nullptr || header->e_machine != EM_X86_64 ||
      header->e_ident[EI_DATA] != ELFDATA2LSB || header->e_shnum == 0 ||
      std::max(header->e_shnum, header->e_phnum) > kMostHeaders || fstat(descriptor, &file) != 0 ||
      uint64_t(file.st_size) > kLargestElfFile) {
    return;
  }
  header_ = *header;
  read_headers(file.st_size);
  read_relocations();
}

ElfFile::~ElfFile() { libraries().elf_end(elf_); }

void ElfFile::read_headers(uint64_t file_size) {
  const Libraries& library = libraries();
  uint64_t room = file_size;  // overlapping sections could exhaust memory
  sections_.emplace_back();
  for (Elf_Scn* next = nullptr; (next = library.elf_nextscn(elf_, next)) != nullptr;) {
    const Elf64_Shdr* header = library.elf64_getshdr(next);
    if (header != nullptr && header->sh_type == SHT_NOBITS) {
      sections_.emplace_back();
    } else if (header != nullptr && header->sh_size <= room) {
      room -= header->sh_size;
      sections_.push_back({next, *header});
    } else {
      return sections_.clear();
    }
  }
  const std::string_view names = bytes(section(header_.e_shstrndx));
  for (Section& each : sections_) each.name = string_at(names, each.header.sh_name);
  Elf64_Phdr segment{};
  for (int i = 0; library.gelf_getphdr(elf_, i, &segment) != nullptr; ++i) {
    if (segment.p_type == PT_LOAD && (segment.p_flags & (PF_X | PF_W)) == PF_X) {
      code_.push_back(segment);
    }
  }
}

void ElfFile::read_relocations() {
  for (const Section& table : sections_) {
    if (table.header.sh_type != SHT_RELA || (table.header.sh_flags & SHF_ALLOC) == 0) continue;
    const Section& linked = section(table.header.sh_link);
    const std::string_view entries = bytes(table), symbols = bytes(linked);
    const std::string_view names = bytes(section(linked.header.sh_link));
    for (size_t at = 0; at < entries.size(); at += sizeof(Elf64_Rela)) {
      const auto entry = value_at<Elf64_Rela>(entries, at);
      const auto symbol =
          value_at<Elf64_Sym>(symbols, ELF64_R_SYM(entry.r_info) * sizeof(Elf64_Sym));
      relocated_.push_back(
          {entry.r_offset, symbol.st_value + entry.r_addend, string_at(names, symbol.st_name)});
    }
  }
  std::stable_sort(relocated_.begin(), relocated_.end(),
                   [](const Pointer& a, const Pointer& b) { return a.address < b.address; });
}

const ElfFile::Section& ElfFile::section(size_t index) const {
  static constexpr Section kNone{};
  return index < sections_.size() ? sections_[index] : kNone;
}

std::string_view ElfFile::bytes(const Section& section) const {
  const Elf_Data* data = libraries().elf_rawdata(section.handle, nullptr);
  if (data == nullptr || data->d_buf == nullptr) return {};
  return {static_cast<const char*>(data->d_buf), data->d_size};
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
  const auto found = std::partition_point(relocated_.begin(), relocated_.end(),
                                          [&](const Pointer& p) { return p.address < address; });
  if (found != relocated_.end() && found->address == address) return *found;
  return {address, value_at<uint64_t>(bytes_at(address), 0)};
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
    if (table.name != ".eh_frame" || bytes(table).empty()) continue;
    const std::string_view contents = bytes(table);
    Elf_Data* data = libraries().elf_rawdata(table.handle, nullptr);
    std::set<uint64_t> plain;
    Dwarf_CFI_Entry entry{};
    for (Dwarf_Off at = 0, next = 0;
         libraries().dwarf_next_cfi(header_.e_ident, data, true, at, &next, &entry) == 0 &&
         next > at;
         at = next) {
      if (dwarf_cfi_cie_p(&entry)) {
        if (has_plain_bounds(entry.cie)) plain.insert(at);
      } else if (plain.contains(entry.fde.CIE_pointer)) {
        const uint64_t field = reinterpret_cast<const char*>(entry.fde.start) - contents.data();
        const uint64_t begin = table.header.sh_addr + field + value_at<int32_t>(contents, field);
        found.push_back({begin, begin + value_at<uint32_t>(contents, field + 4)});
      }
    }
  }
  return found;
}

}  // namespace ordain::runner::code
