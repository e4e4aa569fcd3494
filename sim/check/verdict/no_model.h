// The model of a test whose operations are the application's own.
#pragma once

#include <string_view>

namespace ordain::check::verdict {

inline constexpr std::string_view kNoModel = "none";  // a value of TestPlan::model

}  // namespace ordain::check::verdict
