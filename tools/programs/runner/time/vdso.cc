#include "tools/programs/runner/time/vdso.h"

#include <elf.h>

#include <cstddef>
#include <cstring>

namespace ordain::runner::vdso {
namespace {

// The parts of a shared object that glibc, musl and Go need in order to find two functions.
struct SharedObject {
  Elf64_Ehdr header;
  Elf64_Phdr load, dynamic_segment;
  Elf64_Dyn dynamic[8];
  Elf64_Sym symbols[3];
  Elf64_Word hash[6];
  Elf64_Verdef version;  // Go reads it even if no symbol has a version
  char strings[64];
};
static_assert(sizeof(SharedObject) <= kCallStub - kBase);

Elf64_Ehdr elf_header() {
  Elf64_Ehdr header{};
  std::memcpy(header.e_ident, ELFMAG, SELFMAG);
  header.e_ident[EI_CLASS] = ELFCLASS64;
  header.e_ident[EI_DATA] = ELFDATA2LSB;
  header.e_ident[EI_VERSION] = header.e_version = EV_CURRENT;
  header.e_type = ET_DYN;
  header.e_machine = processor::kHost.elf_machine;
  header.e_phoff = offsetof(SharedObject, load);
  header.e_ehsize = sizeof header;
  header.e_phentsize = sizeof(Elf64_Phdr);
  header.e_phnum = 2;
  header.e_shentsize = sizeof(Elf64_Shdr);
  return header;
}

std::string build_headers() {
  std::string strings(1, '\0');
  const auto intern = [&](const char* name) {
    const auto offset = static_cast<Elf64_Word>(strings.size());
    strings.append(name).push_back('\0');
    return offset;
  };
  const processor::VdsoCode code = processor::vdso_code();
  const auto function = [&](const processor::VdsoCode::Function& entry) {
    const Elf64_Addr address = kCallStub - kBase + entry.offset;
    return Elf64_Sym{
        intern(entry.name), ELF64_ST_INFO(STB_GLOBAL, STT_FUNC), STV_DEFAULT, 1, address, 0};
  };
  constexpr uint64_t kRoom = kClock - kBase, kAt = offsetof(SharedObject, dynamic);
  constexpr uint64_t kBytes = sizeof(SharedObject::dynamic);
  SharedObject object{elf_header(),
                      {PT_LOAD, PF_R | PF_X, 0, 0, 0, kRoom, kRoom, kRoom},
                      {PT_DYNAMIC, PF_R, kAt, kAt, kAt, kBytes, kBytes, 8},
                      {{DT_SONAME, {intern("linux-vdso.so.1")}},
                       {DT_STRTAB, {offsetof(SharedObject, strings)}},
                       {DT_STRSZ, {sizeof(SharedObject::strings)}},
                       {DT_SYMTAB, {offsetof(SharedObject, symbols)}},
                       {DT_SYMENT, {sizeof(Elf64_Sym)}},
                       {DT_HASH, {offsetof(SharedObject, hash)}},
                       {DT_VERDEF, {offsetof(SharedObject, version)}}},
                      {{}, function(code.clock_gettime), function(code.gettimeofday)},
                      {1, 3, 2, 0, 0, 1},  // a single bucket, which chains symbols 2 and 1
                      {VER_DEF_CURRENT, VER_FLG_BASE, 0, 0, 0, 0, 0},
                      {}};
  strings.copy(object.strings, sizeof object.strings);
  return {reinterpret_cast<const char*>(&object), sizeof object};
}

}  // namespace

const std::string& headers() {
  static const std::string bytes = build_headers();
  return bytes;
}

}  // namespace ordain::runner::vdso
