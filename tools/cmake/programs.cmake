# The two programs. ORDAIN_WHOLE and ORDAIN_PROTOCOLS select the layers of `ordain`.
string(REPLACE "," ";" families "${ORDAIN_PROTOCOLS}")
if(families STREQUAL default)
  set(families ${ordain_families})
  if(NOT ORDAIN_WHOLE)  # such a project may give its own protocol any other name
    set(families ping raft)
  endif()
endif()
set(ordain_cli cli_simulator)
if(ORDAIN_WHOLE OR families MATCHES "maelstrom|cluster")
  set(ordain_cli cli_whole)
  list(APPEND families maelstrom cluster)
endif()
list(REMOVE_ITEM families none labs)
foreach(family ${families})
  if(NOT family IN_LIST ordain_families)
    list(JOIN ordain_families ", " known)
    message(FATAL_ERROR "ORDAIN_PROTOCOLS: there is no family \"${family}\". Use none, or some of: ${known}")
  endif()
endforeach()
ordain_registry(protocols ${families})

# Everything of `ordain` but main(). Listing a file makes the library a target that can be built.
add_library(ordain_lib INTERFACE tools/cli/program.h)
target_link_libraries(ordain_lib INTERFACE ${ordain_cli} tools_cli protocols)
add_dependencies(ordain_lib ${ordain_cli} protocols)

# Only the programs contain the commit's name, so a new commit links no test again.
set(built_from ${PROJECT_BINARY_DIR}/built_from.cc)
add_custom_target(ordain_built_from BYPRODUCTS ${built_from}
  COMMAND ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D OUT=${built_from}
    -D "COMPILER=${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" -D TYPE=${CMAKE_BUILD_TYPE}
    -P ${PROJECT_SOURCE_DIR}/tools/cmake/built_from.cmake)
add_library(ordain_main OBJECT tools/cli/main.cc ${built_from})
set_target_properties(ordain_main PROPERTIES UNITY_BUILD OFF)
add_dependencies(ordain_main ordain_built_from)
list(APPEND ordain_set_apart tools/cli/main.cc)

add_executable(ordain)
target_link_libraries(ordain PRIVATE ordain_main ordain_lib)
add_executable(ordain_simulator EXCLUDE_FROM_ALL)
target_link_libraries(ordain_simulator PRIVATE ordain_main cli_simulator tools_cli protocols_simulator)
set_target_properties(ordain ordain_simulator PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
