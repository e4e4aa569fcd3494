# Install script: the public headers, and the headers that they include, directly or not.
# tools/cmake/package.cmake sets source and headers.
cmake_policy(VERSION 3.25)
cmake_path(ABSOLUTE_PATH headers BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}/" NORMALIZE)
file(INSTALL "${source}/tools/library/ordain" DESTINATION "${headers}" MESSAGE_NEVER
  FILES_MATCHING PATTERN "*.h")

file(GLOB pending RELATIVE "${source}" "${source}/tools/library/ordain/*.h")
set(reached "")
while(pending)
  list(POP_FRONT pending header)
  file(STRINGS "${source}/${header}" includes REGEX "^#include \"")
  list(TRANSFORM includes REPLACE "^#include \"([^\"]+)\".*" "\\1")
  foreach(included IN LISTS includes)
    if(NOT included IN_LIST reached)
      list(APPEND reached ${included})
      list(APPEND pending ${included})
      cmake_path(GET included PARENT_PATH folder)
      file(INSTALL "${source}/${included}" DESTINATION "${headers}/${folder}" MESSAGE_NEVER)
    endif()
  endforeach()
endwhile()
