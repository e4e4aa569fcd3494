#include "tools/programs/runner/code/libraries.h"

#include <sys/auxv.h>

#include "sim/platform/shared_library.h"

namespace ordain::runner::code {
namespace {

std::string load_zydis(Libraries& out) {
  const std::string version = std::to_string(ZYDIS_VERSION_MAJOR(ZYDIS_VERSION)) + "." +
                              std::to_string(ZYDIS_VERSION_MINOR(ZYDIS_VERSION));
  platform::SharedLibrary zydis(("libZydis.so." + version).c_str());
  decltype(&ZydisDecoderInit) initialise = nullptr;
  decltype(&ZydisDecoderEnableMode) enable = nullptr;
  zydis.bind(initialise, "ZydisDecoderInit");
  zydis.bind(enable, "ZydisDecoderEnableMode");
  zydis.bind(out.decode, "ZydisDecoderDecodeInstruction");
  if (!zydis.error().empty()) return zydis.error() + "; install libzydis" + version;
  initialise(&out.decoder, ZYDIS_MACHINE_MODE_LONG_64, ZYDIS_STACK_WIDTH_64);
  enable(&out.decoder, ZYDIS_DECODER_MODE_MINIMAL, ZYAN_TRUE);
  return "";
}

std::string load_elfutils(Libraries& out) {
  platform::SharedLibrary elfutils("libdw.so.1");  // it loads libelf
#define ORDAIN_BIND(name) elfutils.bind(out.name, #name);
  ORDAIN_ELFUTILS_FUNCTIONS(ORDAIN_BIND)
#undef ORDAIN_BIND
  if (!elfutils.error().empty()) return elfutils.error() + "; install libdw1";
  out.elf_version(EV_CURRENT);
  return "";
}

Libraries load_libraries() {
  Libraries out;
  if (getauxval(AT_BASE) == 0) {  // it could load only libraries for its own version of glibc
    out.error = "a statically linked Ordain cannot load Zydis and libdw; use the Debian package";
  }
  if (out.error.empty()) out.error = load_zydis(out);
  if (out.error.empty()) out.error = load_elfutils(out);
  return out;
}

}  // namespace

const Libraries& libraries() {
  static const Libraries loaded = load_libraries();
  return loaded;
}

}  // namespace ordain::runner::code
