// A violation that a ledger has found in the facts that programs report.
#pragma once

#include <string>
#include <string_view>

namespace ordain::maelstrom {

struct Breach {
  std::string_view property{};  // empty: there is none
  std::string reason{};         // a predicate, whose subject is the reporting server
  std::string_view signature{};
};

}  // namespace ordain::maelstrom
