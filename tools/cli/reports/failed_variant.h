// Describes a failing run of a sweep or a comparison.
#pragma once

#include <ordain/compare.h>

#include <string>

#include "sim/scenario/json_reader.h"
#include "tools/files/command_line.h"

namespace ordain::cli {

// Returns "seed 7: agreement violated: ...".
inline std::string failed_run_text(const VerdictReason& reason) {
  return "seed " + std::to_string(reason.seed) + ": " +
         (reason.property.empty() ? "" : reason.property + " violated: ") + reason.text;
}

// Returns the options with which `run` shows one run of a comparison's variant.
inline ArgumentList variant_arguments(const api::Variant& variant) {
  const std::string config =
      variant.config.is(Value::Kind::object) ? ":" + write_value_inline(variant.config) : "";
  return {{"--compare", variant.protocol + config}, {"--timeline"}};
}

}  // namespace ordain::cli
