// A ring or a bridge needs many servers, and may do no more than the isolation of one does.
#include <algorithm>

#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

Value with_fault(const Value& base, size_t i, Value fault) {
  std::vector<Value> faults = faults_of(base);
  faults[i] = std::move(fault);
  return with_faults(base, std::move(faults));
}

// Partitions that cut off one node: of the smallest side first.
std::vector<Value> isolations(const Value& base, size_t i) {
  const Value& fault = faults_of(base)[i];
  const Value* shape = fault.find("partition");
  std::vector<Value> sides;
  if (shape == nullptr) return {};
  if (const Value* groups = shape->find("groups")) sides = groups->items;
  if (const Value* isolate = shape->find("isolate");
      isolate != nullptr && isolate->is(Value::Kind::array)) {
    sides.push_back(*isolate);
  }
  if (const Value* one_way = shape->find("one_way"))
    sides = {*one_way->find("from"), *one_way->find("to")};
  std::stable_sort(sides.begin(), sides.end(),
                   [](const Value& a, const Value& b) { return a.items.size() < b.items.size(); });
  std::vector<Value> out;
  for (const Value& side : sides) {
    const std::vector<Value> nodes = side.is(Value::Kind::array) ? side.items : std::vector{side};
    for (const Value& node : nodes) {
      Value plain = fault;
      plain.set("partition", Value::object().with("isolate", node));
      out.push_back(with_fault(base, i, std::move(plain)));
    }
  }
  return out;
}

}  // namespace

void isolate_one_server(Search& search) {
  constexpr size_t kMostTried = 3;
  for (size_t i = 0; i < faults_of(search.best()).size(); ++i) {
    Value fault = faults_of(search.best())[i];
    const Value* isolated = fault.at_pointer("/partition/isolate");
    if (fault.find("partition") == nullptr) continue;
    if (isolated != nullptr && isolated->is(Value::Kind::string)) continue;
    std::vector<Value> candidates = isolations(search.best(), i);
    const Groups& nodes = search.trial().nodes;
    for (const NodeId server : nodes.servers()) {
      fault.set("partition", Value::object().with("isolate", Value::string(nodes.name(server))));
      if (candidates.size() < kMostTried) candidates.push_back(with_fault(search.best(), i, fault));
    }
    candidates.resize(std::min(candidates.size(), kMostTried));
    search.first_of(candidates);
  }
}

}  // namespace ordain::shrinking
