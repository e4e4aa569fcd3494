// Makes protocols from adapters. <ordain/adapter.h> has the contracts.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "protocols/adapter/env.h"
#include "sim/scenario/protocol.h"

namespace ordain::adapter {

struct Library {
  std::string name;
  std::string about;
  std::shared_ptr<const AnyTable> settings{};
  std::function<std::optional<Problem>()> missing{};
};

Protocol library_protocol(const Library& library, Factory factory);
Protocol raft_protocol(const Library& library, Factory factory);

}  // namespace ordain::adapter
