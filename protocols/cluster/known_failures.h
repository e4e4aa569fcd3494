// The failures that a cluster file lists by message. They are counted, and the run goes on.
#pragma once

#include <memory>
#include <optional>
#include <string_view>

#include "protocols/cluster/layout.h"
#include "sim/check/property.h"

namespace ordain::cluster {

struct KnownFailure {
  uint32_t entry = 0;  // of Layout::known_failures
};
BOOST_DESCRIBE_STRUCT(KnownFailure, (), (entry))

// Returns the first entry that is a part of the message.
std::optional<KnownFailure> find_known_failure(const Layout& layout, std::string_view message);

// Returns a property that counts the facts, and checks nothing.
std::unique_ptr<Property> known_failure_counter(std::string_view name,
                                                std::shared_ptr<const Layout> layout);

}  // namespace ordain::cluster
