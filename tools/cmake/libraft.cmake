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

foreach(target protocols_libraft protocols_libraft_registration)
  get_target_property(type ${target} TYPE)
  if(type STREQUAL STATIC_LIBRARY)
    target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR}/tools/library)
  endif()
endforeach()
if(raft_marks EQUAL 2)
  target_compile_definitions(protocols_libraft PRIVATE ORDAIN_HAS_LIBRAFT)
  target_include_directories(protocols_libraft SYSTEM PRIVATE ${raft_folder})
endif()
