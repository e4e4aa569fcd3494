#include "tools/programs/runner/code/debug_info.h"

#include <dwarf.h>
#include <elfutils/libdw.h>
#include <sys/auxv.h>

#include <memory>

#include "sim/base/stack_frames.h"
#include "sim/platform/shared_library.h"

// clang-format off
#define ORDAIN_ELFUTILS_FUNCTIONS(F) \
  F(elf_version) F(elf_begin) F(elf_end) F(elf_cntl) F(elf_getscn) F(elf_rawdata) \
  F(dwarf_begin_elf) F(dwarf_end) F(dwarf_get_units) F(dwarf_haspc) \
  F(dwarf_child) F(dwarf_siblingof) F(dwarf_tag) F(dwarf_diename) F(dwarf_attr) F(dwarf_formudata) \
  F(dwarf_getsrc_die) F(dwarf_linesrc) F(dwarf_lineno) F(dwarf_getsrcfiles) F(dwarf_filesrc)
// clang-format on

namespace ordain::runner::code {
namespace {

struct Elfutils {
  bool is_loaded = false;
#define ORDAIN_DECLARE(name) decltype(&::name) name = nullptr;  // NOLINT(*-macro-parentheses)
  ORDAIN_ELFUTILS_FUNCTIONS(ORDAIN_DECLARE)
#undef ORDAIN_DECLARE
};

Elfutils load_elfutils() {
  Elfutils out;
  // A static program, or one that its own loader has started, may not fit the host's libraries.
  if (getauxval(AT_BASE) == 0) return out;
  platform::SharedLibrary library("libdw.so.1");  // it loads libelf
#define ORDAIN_BIND(name) library.bind(out.name, #name);
  ORDAIN_ELFUTILS_FUNCTIONS(ORDAIN_BIND)
#undef ORDAIN_BIND
  out.is_loaded = library.error().empty() && out.elf_version(EV_CURRENT) != EV_NONE;
  return out;
}

const Elfutils& elfutils() {
  static const Elfutils loaded = load_elfutils();
  return loaded;
}

std::string_view text_or_empty(const char* text) { return text != nullptr ? text : ""; }

// Appends the inlined functions around the address, innermost first, and then the real one. A
// lambda lies within a function that does not contain its code, so the search skips no entry.
void find_frames(Dwarf_Die parent, uint64_t address, int depth, std::vector<Dwarf_Die>& frames) {
  constexpr int kDeepestEntry = 200;
  const Elfutils& dw = elfutils();
  Dwarf_Die entry{};
  if (depth > kDeepestEntry || dw.dwarf_child(&parent, &entry) != 0) return;
  do {
    find_frames(entry, address, depth + 1, frames);
    const int tag = dw.dwarf_tag(&entry);
    if ((tag == DW_TAG_subprogram || tag == DW_TAG_inlined_subroutine) &&
        dw.dwarf_haspc(&entry, address) > 0) {
      frames.push_back(entry);
    }
  } while (frames.empty() && dw.dwarf_siblingof(&entry, &entry) == 0);
}

SourceLine line_of_call(Dwarf_Die& unit, Dwarf_Die& inlined) {
  const Elfutils& dw = elfutils();
  const auto number = [&](unsigned name) {
    Dwarf_Attribute attribute{};
    Dwarf_Word value = 0;
    dw.dwarf_formudata(dw.dwarf_attr(&inlined, name, &attribute), &value);
    return value;
  };
  Dwarf_Files* files = nullptr;
  if (dw.dwarf_getsrcfiles(&unit, &files, nullptr) != 0) return {};
  return {text_or_empty(dw.dwarf_filesrc(files, number(DW_AT_call_file), nullptr, nullptr)),
          int(number(DW_AT_call_line))};
}

DebugPlace place_in_unit(Dwarf_Die& unit, uint64_t address) {
  const Elfutils& dw = elfutils();
  Dwarf_Line* row = dw.dwarf_getsrc_die(&unit, address);
  SourceLine line{text_or_empty(dw.dwarf_linesrc(row, nullptr, nullptr))};
  dw.dwarf_lineno(row, &line.number);
  std::vector<Dwarf_Die> frames;
  find_frames(unit, address, 0, frames);
  if (frames.empty()) return {"", line};
  size_t at = 0;
  while (at + 1 < frames.size() && !StackFrame{"", std::string(line.path)}.is_own()) {
    line = line_of_call(unit, frames[at++]);
  }
  return {text_or_empty(dw.dwarf_diename(&frames[at])), line};
}

// Clang writes no index of addresses, so each unit is asked.
DebugPlace find_debug_place(Dwarf* dwarf, uint64_t address) {
  const Elfutils& dw = elfutils();
  Dwarf_Die unit{};
  for (Dwarf_CU* next = nullptr;
       dw.dwarf_get_units(dwarf, next, &next, nullptr, nullptr, &unit, nullptr) == 0;) {
    if (unit.addr != nullptr && dw.dwarf_haspc(&unit, address) > 0) {
      return place_in_unit(unit, address);
    }
  }
  return {};
}

// libdw has decompressed the tables of strings, and would read beyond an unterminated one.
bool has_terminated_strings(Elf* elf, const ElfFile& file) {
  const Elfutils& dw = elfutils();
  for (size_t i = 0; i < file.sections().size(); ++i) {
    if (!file.sections()[i].name.ends_with("_str")) continue;
    const Elf_Data* data = dw.elf_rawdata(dw.elf_getscn(elf, i), nullptr);
    if (data == nullptr || data->d_buf == nullptr ||
        !std::string_view(static_cast<const char*>(data->d_buf), data->d_size).ends_with('\0')) {
      return false;
    }
  }
  return true;
}

}  // namespace

DebugInfo read_debug_info(int descriptor, const ElfFile& file) {
  // libdw would open the file that such a link names.
  const bool has_link = std::any_of(file.sections().begin(), file.sections().end(),
                                    [](const auto& s) { return s.name.ends_with("debugaltlink"); });
  if (file.sections().empty() || has_link || !elfutils().is_loaded) return {};
  const Elfutils& dw = elfutils();
  const std::shared_ptr<Elf> elf(dw.elf_begin(descriptor, ELF_C_READ, nullptr), dw.elf_end);
  if (!elf) return {};
  const std::shared_ptr<Dwarf> dwarf(dw.dwarf_begin_elf(elf.get(), DWARF_C_READ, nullptr),
                                     [elf](Dwarf* ended) { elfutils().dwarf_end(ended); });
  if (!dwarf || !has_terminated_strings(elf.get(), file)) return {};
  dw.elf_cntl(elf.get(), ELF_C_FDDONE);
  return [dwarf](uint64_t address) { return find_debug_place(dwarf.get(), address); };
}

}  // namespace ordain::runner::code
