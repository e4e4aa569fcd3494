// The model of a test whose operations are the application's own.
#pragma once

#include <string_view>

namespace ordain::check::verdict {

inline constexpr std::string_view kNoModel = "none";  // a value of TestPlan::model

// The probe of a run whose operations only assertions or invariants have checked.
inline constexpr char kNoModelProbe[] = "checked without a model";

}  // namespace ordain::check::verdict
