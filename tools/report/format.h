// Formats the sentences of reports. No public header includes this one.
#pragma once

// Debian has fmt only as a shared library, which the portable tarball could not rely on.
#define FMT_HEADER_ONLY
#include <fmt/format.h>
