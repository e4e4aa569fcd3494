// How a failure's page shows a large state. Without a layout, it prefers the fields in which the
// servers differ. Patterns are JavaScript's regular expressions over paths such as "log.entries".
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/describe.h"

namespace ordain {

// An item is named by its `member`, or else by its key in a map, or else by its position.
struct StateItemName {
  std::string collection;
  std::string prefix{};  // precedes a number: "slot "
  std::string member{};
  uint32_t first = 0;    // the first position
  std::string offset{};  // the path of a field that is added to positions
};
BOOST_DESCRIBE_STRUCT(StateItemName, (), (collection, prefix, member, first, offset))

struct StateLayout {
  std::string has;        // a field that only this kind of server has
  std::string main;       // a pattern for the fields that are always shown
  std::string routine{};  // a pattern for the ends of fields that change in most steps
  std::vector<StateItemName> items{};
  std::vector<std::pair<std::string, std::string>> words{};  // patterns and their replacements
};
BOOST_DESCRIBE_STRUCT(StateLayout, (), (has, main, routine, items, words))

}  // namespace ordain
