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
  set(tools_runner_paths ${runner}/runner.cc ${runner}/files/mounts.cc ${runner}/test_results.cc)
endif()

# With the header of libdw, reports name the source lines of stalls. Nothing links the library: it
# is loaded at its first use. Runs are the same without it.
set(ordain_has_libdw OFF)
if(ordain_has_runner AND CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
  file(GLOB libdw_header CONFIGURE_DEPENDS /usr/include/elfutils/libdw.h)  # installing it reconfigures
  try_compile(ordain_has_libdw SOURCE_FROM_CONTENT libdw.cc [[
    #include <elfutils/libdw.h>
    int main() { return sizeof(&dwarf_get_units); }
    ]] NO_CACHE)
endif()
if(ordain_has_libdw)
  list(APPEND ordain_set_apart ${runner}/code/without_libdw.cc)
else()
  list(APPEND ordain_set_apart ${runner}/code/debug_info.cc)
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
