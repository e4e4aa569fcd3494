# Sets ordain_has_decoder if the compiler finds the headers of Zydis 4 and libdw, with which the
# runner finds the places for stalls. Nothing links the libraries: they are loaded at their first use.
set(ordain_has_decoder OFF)
if(ordain_has_runner AND ordain_programs AND CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
  # Installing them reconfigures the build.
  file(GLOB decoder_headers CONFIGURE_DEPENDS /usr/include/Zydis/Zydis.h /usr/include/elfutils/libdw.h)
  try_compile(ordain_has_decoder SOURCE_FROM_CONTENT decoder.cc [[
    #include <Zydis/Zydis.h>
    #include <elfutils/libdw.h>
    int main() { return sizeof(&ZydisDecoderDecodeInstruction) + sizeof(&dwarf_get_units); }
    ]] NO_CACHE)
  if(NOT ordain_has_decoder)
    message(STATUS "Without Zydis 4 and libdw, threads stall only at system calls")
  endif()
endif()
