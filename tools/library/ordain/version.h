// The version of the library and the program.
//
// The engine version is separate: ordain::kEngineVersion changes whenever any run's digest does,
// and says nothing about source compatibility.
#pragma once

#include <string_view>

#include "sim/run/engine_version.h"  // IWYU pragma: export

// CMakeLists.txt reads the package version from these three lines.
#define ORDAIN_VERSION_MAJOR 0
#define ORDAIN_VERSION_MINOR 14
#define ORDAIN_VERSION_PATCH 0

// For the preprocessor: #if ORDAIN_VERSION >= ORDAIN_MAKE_VERSION(0, 6, 0)
#define ORDAIN_MAKE_VERSION(major, minor, patch) ((major)*10000 + (minor)*100 + (patch))
#define ORDAIN_VERSION \
  ORDAIN_MAKE_VERSION(ORDAIN_VERSION_MAJOR, ORDAIN_VERSION_MINOR, ORDAIN_VERSION_PATCH)

#define ORDAIN_DETAIL_QUOTE(a, b, c) #a "." #b "." #c
#define ORDAIN_DETAIL_VERSION(a, b, c) ORDAIN_DETAIL_QUOTE(a, b, c)

namespace ordain {

inline constexpr std::string_view kLibraryVersion =
    ORDAIN_DETAIL_VERSION(ORDAIN_VERSION_MAJOR, ORDAIN_VERSION_MINOR, ORDAIN_VERSION_PATCH);

}  // namespace ordain
