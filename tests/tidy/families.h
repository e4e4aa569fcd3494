// Which protocol family may use which. CMakeLists.txt declares that once, in lines of the form
// ordain_family(NAME protocols_OTHER...), from which it also decides what to link.
#pragma once

#include <vector>

#include "tests/tidy/source_tree.h"

namespace ordain::tidy {

// Finds each include and each look-up in the registry that reaches a family on which the file's own
// does not depend, directly or through others; each declared dependency that nothing uses; and each
// cycle. Every family may use protocols/kv.
std::vector<Finding> check_family_dependencies(const SourceFile& cmake,
                                               const std::vector<SourceFile>& files);

}  // namespace ordain::tidy
