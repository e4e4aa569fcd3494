// The input and the output of one call into a library's instance.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/context.h"

namespace ordain::adapter::detail {

inline constexpr std::string_view kNoCrash = "no_crash";
inline constexpr std::string_view kNoLibraryError = "no_library_error";

// The random numbers of one step. The first execution samples them, and a replay reads them.
struct Samples {
  Ctx* source = nullptr;  // null after the first execution
  std::vector<uint64_t> values;
};

struct StepInput {
  enum class Kind : uint8_t { start, message, timer, synced };
  Kind kind = Kind::start;
  NodeId from{};
  Payload message{};
  uint64_t number = 0;  // a timer's key, or the number of durable records
  LocalTime now{};
  LocalTime monotonic{};
  std::shared_ptr<Samples> samples{};
};

// One thing that the instance has asked for.
struct Action {
  enum class Kind : uint8_t {
    send,
    set_timer,
    cancel_timer,
    record,  // appends `payload` to the journal at the index `number`
    sync,    // tells the instance when `number` records are durable
    block,   // suspends the node until they are
    fact,
    durable_fact,  // waits for the records before it
    log
  };
  Kind kind = Kind::send;
  uint64_t number = 0;
  Payload payload{};
  NodeId to{};
  Duration delay{};
  Fact fact{};
  std::string line{};
};

struct Failure {
  std::string_view property;
  std::string reason;  // a predicate, whose subject is the server
};

struct StepOutput {
  std::vector<Action> actions;
  uint64_t samples = 0;  // the number of random numbers that the step took
  std::optional<Failure> failure;
};

// Everything that an instance knows at its start.
struct Boot {
  NodeId self;
  uint32_t servers = 0;
  bool restarted = false;
  std::shared_ptr<const void> config;
  std::vector<Payload> journal;  // the records on the node's disk
};

}  // namespace ordain::adapter::detail
