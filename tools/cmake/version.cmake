# Reads the release's number from the public header.
file(STRINGS tools/library/ordain/version.h ordain_version REGEX "^#define ORDAIN_VERSION_[A-Z]+ ")
list(TRANSFORM ordain_version REPLACE ".* " "")
list(JOIN ordain_version . ordain_version)

# An enclosing project without a version would get this one as CMAKE_PROJECT_VERSION.
if(CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR)
  set(ordain_version_argument VERSION ${ordain_version})
endif()
