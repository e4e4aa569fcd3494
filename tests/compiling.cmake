# How the code of the tests is compiled: quickly, since it is the product whose speed matters.
if(ordain_release)
  add_compile_options(${ordain_quick})
endif()

# ordain_test_code(TARGET): gives it the tests' precompiled header and compiler.
function(ordain_test_code target)
  if(target STREQUAL tests_outside)
    target_precompile_headers(${target} PRIVATE ${ordain_engine_headers} <gtest/gtest.h>)
  else()
    target_precompile_headers(${target} REUSE_FROM tests_outside)
  endif()
  if(ORDAIN_TESTS_CLANG AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    ordain_launcher(launcher Clang)
    set_property(TARGET ${target} PROPERTY CXX_COMPILER_LAUNCHER
      ${PROJECT_SOURCE_DIR}/tools/cmake/other_compiler ${launcher} clang++ --)
    # The first two let Clang ignore GCC's own options, and the last is for ccache.
    target_compile_options(${target} PRIVATE -Qunused-arguments -Wno-unknown-warning-option -O0
      -fpch-instantiate-templates "SHELL:-Xclang -fno-pch-timestamp")
  endif()
endfunction()

# Where many files are compiled at once, the tests are, too: `out` are files that hold 24 tests each.
# There each test's file has a namespace within its own, so that helpers called alike stay apart.
function(ordain_together name out)
  set(tests ${ARGN})
  list(FILTER tests INCLUDE REGEX "_test\\.cc$")
  set(helpers ${ARGN})
  list(FILTER helpers EXCLUDE REGEX "_test\\.cc$")
  set(files "")
  set(alone "")
  ordain_edited_files(edited)
  list(TRANSFORM edited PREPEND ${PROJECT_SOURCE_DIR}/)
  set(number 0)
  foreach(test ${tests})
    math(EXPR batch "${number} / 24")
    set(file ${CMAKE_CURRENT_BINARY_DIR}/together/${name}_${batch}.cc)
    if(NOT file IN_LIST files)
      list(APPEND files ${file})
      file(WRITE ${file}.new "")
    endif()
    math(EXPR number "${number} + 1")
    if(test IN_LIST edited)  # it keeps its number, so that the other batches stay as they are
      list(APPEND alone ${test})
      continue()
    endif()
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${test})
    file(READ ${test} text)
    string(REGEX REPLACE "\n(namespace ordain[a-z0-9_:]*) {\n" "\n\\1 { namespace file_${number} {\n" text "${text}")
    string(REPLACE "\n}  // namespace ordain" "\n}}  // namespace ordain" text "${text}")
    file(APPEND ${file}.new "#line 1 \"${test}\"\n${text}")
  endforeach()
  foreach(helper ${helpers})  # last, so that no test sees their private names
    file(APPEND ${file}.new "#include \"${helper}\"\n")
  endforeach()
  foreach(file ${files})
    configure_file(${file}.new ${file} COPYONLY)  # leaves what has not changed alone
  endforeach()
  set(${out} ${files} ${alone} PARENT_SCOPE)
endfunction()
