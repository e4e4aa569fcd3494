// A command's report as one line of JSON. It ends with the engine, on which its seeds and digests
// depend.
#pragma once

#include <string>

#include "sim/base/json_writer.h"
#include "sim/run/engine_version.h"

namespace ordain::cli {

template <class Write>
std::string report_line(const Write& write) {
  return json_line([&](JsonWriter& out) {
    write(out);
    out.field("engine", kEngineVersion);
  });
}

}  // namespace ordain::cli
