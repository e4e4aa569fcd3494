// Linearizability while a system runs: the set of configurations that explain all responses so far,
// one per object, and the first response that none explains.
//
// Results of open operations are not known yet, so an operation's response is fixed when it is
// linearized and compared when it returns. An operation that only observes keeps, while it is open,
// the set of responses it could have given since it was invoked: it never branches. The memory is
// that of the open window, not of the past. Copying copies everything, so a world that holds one
// can be forked.
//
// The configurations of a queue double with every two concurrent enqueues whose elements are still
// in it. So a queue of distinct elements is soon left to a QueueMonitor, which needs no search.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "sim/base/small_map.h"
#include "sim/check/history.h"
#include "sim/check/lin/queue_monitor.h"
#include "sim/check/model/model.h"

namespace ordain::check::lin {

struct OnlineOptions {
  Model model = Model::Register;
  Value initial = {};
  // Steps (calls of the specification, and comparisons of configurations) that one object may take:
  // so many at once, and so many more for each of its operations. Beyond, it is given up.
  uint64_t steps_at_first = 20'000;
  uint64_t steps_each = 100;
  // Steps after which a queue is left to its monitor. Until then a violation can name the state,
  // and equivalent histories have the same encoding.
  uint64_t steps_before_monitor = 1'000;
  // Steps for each object of the search that RunProperty makes if this checker gives up.
  uint64_t steps_at_end = 20'000'000;
};

// Why the state that the operations before it leave does not allow the operation its answer.
std::string refusal(const Operation& op, const std::string& state);
// The same in the words of the model.
std::string refusal_in(Model model, const Operation& op, const Value& state);

class OnlineChecker {
 public:
  using OperationId = uint64_t;  // the caller's, unique

  explicit OnlineChecker(OnlineOptions options);

  void invoke(OperationId id, int64_t client, const std::string& f, const Value& key,
              const Value& argument);

  // False at the first response that cannot be linearized; from then on always false.
  bool complete(OperationId id, const Value& result);
  void fail(OperationId id);           // it definitely did not happen
  void indeterminate(OperationId id);  // it may happen at any time, or never

  bool ok() const { return violation_.empty(); }
  const std::string& violation() const { return violation_; }  // in words
  // Whether some object has used up its steps: its responses are no longer judged.
  bool gave_up() const { return gave_up_; }
  uint64_t configurations() const;

  // For Property::encode: all that its further verdicts depend on.
  void encode(Encoder& out) const;

 private:
  struct Open {
    int64_t client = 0;
    Call call;
    bool observer = false;
    bool indeterminate = false;
  };

  struct Configuration {
    Value state;
    std::map<OperationId, Value> done;             // linearized, not returned: its response
    std::map<OperationId, std::set<Value>> could;  // open observers: possible responses

    friend bool operator<(const Configuration& a, const Configuration& b) {
      return std::tie(a.state, a.done, a.could) < std::tie(b.state, b.done, b.could);
    }
  };

  using Configurations = std::set<Configuration>;

  struct Object {
    SmallMap<OperationId, Open> open;
    Configurations configurations;
    uint64_t operations = 0;
    uint64_t steps = 0;
    bool given_up = false;  // the search has ended; the monitor, if any, continues
    std::optional<QueueMonitor> monitor;
  };

  Object& object_of(const Value& key);
  template <class Change>
  static Configurations changed(Configurations from, Change&& change);
  void observe(Object& object, Configuration& c) const;
  static bool fits(const Configuration& c, OperationId id, const std::optional<Value>& said,
                   bool observer);
  bool exhausted(const Object& object) const;
  Configurations closure(Object& object, OperationId id, const std::optional<Value>& said) const;
  void keep_minimal(Object& object) const;
  void settle(OperationId id, Object& object, Configurations next);

  OnlineOptions options_;
  std::shared_ptr<const Spec> spec_;
  std::map<Value, Object> objects_;
  SmallMap<OperationId, Value> key_of_;
  std::string violation_;
  bool gave_up_ = false;
};

}  // namespace ordain::check::lin
