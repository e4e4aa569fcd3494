// A fault hits one node instead of several.
#include <algorithm>

#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"
#include "sim/scenario/faults/fault_key.h"

namespace ordain::shrinking {
namespace {

Value with_fault(const Value& base, size_t i, Value fault) {
  std::vector<Value> faults = faults_of(base);
  faults[i] = std::move(fault);
  return with_faults(base, std::move(faults));
}

// Lists of nodes that name one of them.
std::vector<Value> single_targets(const Value& base, size_t i) {
  const Value& fault = faults_of(base)[i];
  const FaultRow* row = fault_row_in(fault);
  if (row == nullptr || row->is_permanent) return {};
  const std::string_view action = row->text.name;
  const Value* nodes = fault.find(action);
  // Of the kinds with further fields, only those that can lose data are worth the replays.
  const bool is_nested =
      nodes->is(Value::Kind::object) && (row->harm == FaultHarm::process || row->needs.disk);
  if (is_nested) nodes = nodes->find("target");
  if (nodes == nullptr || !nodes->is(Value::Kind::array) || row->scope == FaultScope::cluster)
    return {};
  std::vector<Value> out;
  for (const Value& node : nodes->items) {
    Value single = fault;
    is_nested ? single.find(action)->set("target", node) : single.set(action, node);
    out.push_back(with_fault(base, i, std::move(single)));
  }
  return out;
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

void keep_one_target(Search& search) {
  for (size_t i = 0; i < faults_of(search.best()).size(); ++i)
    search.first_of(single_targets(search.best(), i));
}

// A ring or a bridge needs many servers, and may do no more than the isolation of one does.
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
