// The functions of Zydis and elfutils. They are loaded at their first use, so that Ordain and the
// programs that link it also start without these libraries.
#pragma once

#include <Zydis/Zydis.h>
#include <elfutils/libdw.h>

#include <string>

// clang-format off
#define ORDAIN_ELFUTILS_FUNCTIONS(F) \
  F(elf_version) F(elf_begin) F(elf_end) F(elf_cntl) F(elf_nextscn) F(elf_rawdata) \
  F(elf64_getehdr) F(elf64_getshdr) F(gelf_getphdr) \
  F(dwarf_begin_elf) F(dwarf_end) F(dwarf_next_cfi) F(dwarf_get_units) F(dwarf_haspc) \
  F(dwarf_child) F(dwarf_siblingof) F(dwarf_tag) F(dwarf_diename) F(dwarf_attr) F(dwarf_formudata) \
  F(dwarf_getsrc_die) F(dwarf_linesrc) F(dwarf_lineno) F(dwarf_getsrcfiles) F(dwarf_filesrc)
// clang-format on

namespace ordain::runner::code {

struct Libraries {
  std::string error;  // if it is not empty, no function may be called

  ZydisDecoder decoder{};
  decltype(&ZydisDecoderDecodeInstruction) decode = nullptr;
#define ORDAIN_DECLARE(name) decltype(&::name) name = nullptr;  // NOLINT(*-macro-parentheses)
  ORDAIN_ELFUTILS_FUNCTIONS(ORDAIN_DECLARE)
#undef ORDAIN_DECLARE
};

const Libraries& libraries();

}  // namespace ordain::runner::code
