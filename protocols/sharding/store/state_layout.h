// The fields that a failure's page shows first, and their names.
#pragma once

#include "protocols/commit/state_layout.h"

namespace ordain::sharded_store {

inline StateLayout server_layout() {
  StateLayout out = commit::site_layout();
  out.has = "transactions";
  out.main = R"(^(move|open|sent)|\.(values|placement|arriving|locks|doubts))";
  out.routine += "|reported";
  out.items.push_back({"shards", "from k", "first"});
  out.words.emplace(out.words.begin(), R"(^transactions\.)", "");
  out.words.emplace_back(R"(^placement\.shards)", "owner");
  out.words.emplace_back(R"(^placement\.number)", "configuration");
  return out;
}

}  // namespace ordain::sharded_store
