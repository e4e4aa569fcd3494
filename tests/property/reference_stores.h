// Small stores that are correct by construction, one for each model and workload, and the histories
// that concurrent clients record of them. The stores share no code with the checkers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/value.h"
#include "tests/property/check_histories.h"

namespace ordain::check::testing {

enum class StoreDefect : uint8_t { None, StaleRead, LostWrite, Duplicate };

// Which state a read is served from.
enum class Freshness : uint8_t {
  Latest,
  PerClient,  // any state that is not older than one the client has seen or written
  Eventual    // any state, except for the final reads
};

struct StoreRequest {
  std::string f;
  Value argument{};
};

// The behaviour of one object of a store.
struct ObjectType {
  Value (*initial)(Draws& draws);
  // `fresh` is a positive number that no other request has had.
  StoreRequest (*random_request)(Draws& draws, const Value& state, int64_t fresh);
  // An update with an effect that no other request imitates.
  StoreRequest (*marker)(const Value& state, int64_t fresh);
  // Requests that show whether the marker took effect.
  std::vector<StoreRequest> (*inspect)(const Value& state, const StoreRequest& marker);
  // Returns the response; nullopt if the request is refused.
  std::optional<Value> (*apply)(Value& state, const StoreRequest& request);
  // Replaces `apply` for a lost write, where it takes more than skipping the update to be noticed.
  void (*lose)(Value& state, const StoreRequest& request) = nullptr;
};

struct ReferenceStore {
  const char* property;
  const char* model;
  ObjectType object;
  std::vector<StoreDefect> defects;  // those that the property forbids
  Freshness freshness = Freshness::Latest;
  const char* last_request = nullptr;  // made of each key at the end; default: inspect
};

const std::vector<ReferenceStore>& reference_stores();

struct StoreRecord {
  std::string text;              // EDN, NDJSON or a JSON array
  std::optional<Value> initial;  // of every object, unless the events give the initial states
};

// Draws the format, the form of keys, the initial states and the outcomes, too.
StoreRecord record_history(const ReferenceStore& store, StoreDefect defect, Draws& draws);

}  // namespace ordain::check::testing
