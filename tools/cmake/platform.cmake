# The parts of the build that depend on the system and on optional libraries.
if(ORDAIN_POSIX_ONLY)
  ordain_own_options(-DORDAIN_POSIX_ONLY sim_platform)
endif()
if(ORDAIN_SANITIZE MATCHES undefined)  # Clang 14 cannot check functions' types in coroutines
  ordain_own_options(-fno-sanitize=function tools_live)
endif()
set_source_files_properties(tools/programs/clusters/line_search.cc  # it configures Boost.Regex
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

set(runner tools/programs/runner)
set(ordain_has_runner ON)
if("${CMAKE_SYSTEM_NAME} ${CMAKE_SYSTEM_PROCESSOR}" STREQUAL "Linux x86_64")
  list(APPEND ordain_set_apart ${runner}/processor/arm64)
elseif("${CMAKE_SYSTEM_NAME} ${CMAKE_SYSTEM_PROCESSOR}" STREQUAL "Linux aarch64")
  list(APPEND ordain_set_apart ${runner}/processor/x86_64)
else()  # the runner only says why it is unavailable
  set(ordain_has_runner OFF)
  set(tools_runner_paths ${runner}/runner.cc ${runner}/mounts.cc)
endif()

# Sets ordain_has_decoder if the compiler finds the headers of Zydis 4 and libdw, with which the
# runner finds the places for stalls. Nothing links the libraries: they are loaded at their first use.
set(ordain_has_decoder OFF)
if(ordain_has_runner AND CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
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
if(ordain_has_decoder)
  list(APPEND ordain_set_apart ${runner}/code/unavailable.cc)
else()
  list(APPEND ordain_set_apart ${runner}/code)
  list(APPEND tools_runner_paths ${runner}/code/unavailable.cc)
endif()

# Compiles the adapter of libraft if the header of version 0.15 is installed. Nothing links the
# library: the adapter loads it at its first use. Later versions have another interface.
option(ORDAIN_LIBRAFT "compile the adapter of libraft 0.15 if its header is installed" ON)
file(GLOB raft_header CONFIGURE_DEPENDS /usr/include/raft.h)  # installing it reconfigures the build
find_path(raft_folder raft.h NO_CACHE)
set(raft_marks "")
if(ORDAIN_LIBRAFT AND raft_folder)
  file(STRINGS ${raft_folder}/raft.h raft_marks REGEX "^struct raft_(entry_ref|io_async_work)$")
endif()
list(LENGTH raft_marks raft_marks)
if(raft_marks EQUAL 2)
  target_compile_definitions(protocols_libraft PRIVATE ORDAIN_HAS_LIBRAFT)
  target_include_directories(protocols_libraft SYSTEM PRIVATE ${raft_folder})
endif()
