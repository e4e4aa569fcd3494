// Rewrites other unambiguous spellings, such as {"type": "crash", "node": "n1"}, into the standard
// form. The loader, the shrinker and saved files therefore see only that form.
#pragma once

#include <string_view>

#include "sim/scenario/value.h"

namespace ordain {

class Registry;

// Changes only members that the loader would refuse, and discards none. A scenario without a name
// gets that of its file, `source`. The tree must be an object.
void to_standard_form(Value& tree, std::string_view source, const Registry& registry);

}  // namespace ordain
