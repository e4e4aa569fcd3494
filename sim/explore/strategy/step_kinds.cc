#include "sim/explore/strategy/step_kinds.h"

#include <bit>

#include "sim/base/strings.h"
#include "sim/core/causal_step.h"
#include "sim/core/nested_payloads.h"
#include "sim/scenario/story/message_pattern.h"
#include "sim/world/driver_node.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

// An adapted library declares nothing. It gets a timer and a pick even if it needs neither.
bool has_declarations(const NodeTable& table) {
  return table.message_shapes().data() != kMessageShapes<void>.data();
}

// Only a call shows that a pick is a BUGGIFY point. A client's other picks belong to its workload.
void count_picks(World& world, NodeId node, Evidence& out) {
  const NodeTable& table = world.table(node);
  const std::map<uint64_t, bool>& points = world.choices().buggify_points();
  for (uint8_t pick = 0; pick < table.pick_count(); ++pick) {
    const std::string_view name = table.pick_name(pick);
    const auto point = points.find(name_tag(name));
    if (name == detail::kProcedurePick) continue;
    if (name == "?" || (point == points.end() && !world.groups().is_server(node))) continue;
    const bool occurred = point != points.end() ? point->second : world.picks_made(node, pick) > 0;
    out.picks[std::string(name)] |= occurred ? 1 : 0;
  }
}

std::set<std::string_view> declared_records(World& world) {
  std::set<std::string_view> out;
  const NodeTable* previous = nullptr;
  for (NodeId node(0); node.value < world.size(); ++node.value) {
    const NodeTable& table = world.table(node).inner_table(node);
    if (std::exchange(previous, &table) == &table) continue;
    for (const std::string_view name : table.record_names()) out.insert(name);
  }
  return out;
}

}  // namespace

uint64_t write_tag(const Effect& write) {
  return payload_tag(write.payload) + (uint64_t{write.name} << 8) +
         static_cast<uint8_t>(write.kind);
}

uint32_t StepKinds::TypeCounter::add(uint64_t tag, std::string_view name) {
  counts_.emplace_back(name, 0);
  return places_.at(tag) = static_cast<uint32_t>(counts_.size() - 1);
}

StepKinds::EffectBits StepKinds::count_effects(const EffectList& effects) {
  for (const Fact& fact : effects.facts) {
    if (!fact.is<CausalStep>()) facts_.count(fact.type->tag, [&] { return fact.type->name; });
  }
  EffectBits out;
  uint64_t previous = 0;
  for (const Effect& effect : effects.effects) {
    if (effect.kind == EffectKind::send)
      out.sent |= uint64_t{1} << (payload_tag(effect.payload) % 64);
    if (!is_write(effect.kind)) continue;
    const uint64_t tag = write_tag(effect);
    out.written |= uint64_t{1} << (mix64(tag + 3 * std::exchange(previous, tag)) % 64);
    if (effect.kind == EffectKind::flush) continue;
    const Payload& record = effect.payload;
    writes_.count(payload_tag(record), [&] { return record ? record.name() : "(truncation)"; });
  }
  return out;
}

// Two types of node may have one name, so the first node of a table stands for its type.
void StepKinds::tag_nodes(const World& world) {
  for (uint32_t node = 0; node < world.size(); ++node) {
    const bool is_first = node == 0 || &world.table(NodeId(node)) != &world.table(NodeId(node - 1));
    node_tags_.push_back(is_first ? mix64(node + 1) : node_tags_.back());
  }
}

// Records also lists the types that other payloads carry, and which are never written themselves.
void StepKinds::note_carried_types(const EffectList& effects) {
  for (const Effect& effect : effects.effects) {
    if (!effect.payload) continue;
    std::map<uint64_t, Payload> found;
    add_nested_payloads(effect.payload, found);
    found.erase(effect.payload.hash());
    for (const auto& [hash, payload] : found) carried_.insert(payload.type()->name);
  }
}

bool StepKinds::is_looking_for_records(World& world, NodeId node) {
  if (!world.groups()[world.groups().of(node)].refuses_misuse) return false;
  if (!unseen_records_) unseen_records_ = declared_records(world);
  for (const auto& [name, times] : writes_.counts()) unseen_records_->erase(name);
  for (const std::string_view name : carried_) unseen_records_->erase(name);
  return !unseen_records_->empty();
}

void StepKinds::on_step(World& world, const HandlerStep& step) {
  if (!world.is_up(step.node)) return;  // a killed node's kernel has answered
  if (node_tags_.empty()) tag_nodes(world);
  const EffectBits bits = count_effects(*step.effects);
  const bool is_aimed = listener_ && !world.has_healed();
  const auto [sent, written] = is_aimed ? bits : EffectBits{};  // the evidence needs only the cause
  const uint64_t cause = step.message != nullptr
                             ? payload_tag(*step.message)
                             : (uint64_t{step.timer} << 8) + static_cast<uint8_t>(step.cause);
  const uint64_t hash = mix64(mix64(node_tags_[step.node.value] + cause) + sent) + written;
  uint32_t place = places_.find(hash);
  if (place == NumberMap::kNone) {
    place = places_.at(hash) = static_cast<uint32_t>(kinds_.size());
    kinds_.push_back({std::string(step.name()), step.cause, hash, sent != 0});
  }
  CountedKind& kind = kinds_[place];
  ++kind.count;
  ++steps_;
  // That search is slow, so it gets a sample. The bundled protocols list their carried types.
  if (std::has_single_bit(kind.count) && is_looking_for_records(world, step.node))
    note_carried_types(*step.effects);
  if ((sent | written) == 0) return;
  if (const uint32_t writes = written != 0 ? step.writes() : 0; writes > 0)
    ++kind.by_writes[writes];
  listener_(world, step, kind, *this);
}

uint32_t StepKinds::matches(const std::string& name, std::optional<uint32_t> after_writes) const {
  uint32_t out = 0;
  for (const CountedKind& kind : kinds_) {
    if (kind.name != name) continue;
    if (!after_writes) {
      out += kind.count;
      continue;
    }
    for (const auto& [writes, times] : kind.by_writes) out += writes > *after_writes ? times : 0;
  }
  return out;
}

Evidence StepKinds::evidence(World& world,
                             const std::vector<std::string_view>& disabled_timers) const {
  Evidence out;
  out.runs_with_step_counts = 1;
  const NodeTable* previous = nullptr;
  for (NodeId node(0); node.value < world.size(); ++node.value) {
    if (node == driver_node(world.groups()) || !has_declarations(world.table(node))) continue;
    count_picks(world, node, out);
    const NodeTable& table = world.table(node);
    if (std::exchange(previous, &table) == &table) continue;
    for (const MessageShape& shape : table.message_shapes()) {
      if (!shape.name.empty()) out.messages.emplace(shape.name, 0);
    }
    for (std::string& name : timer_names(table)) {
      if (name.starts_with(detail::kProcedurePrefix)) continue;  // the author has not declared it
      if (world.groups().is_server(node) || !is_listed(name, disabled_timers))
        out.timers.emplace(std::move(name), 0);
    }
  }
  detail::TypeCounts& by_type = out.findings.by_type;
  by_type.runs = 1;
  for (const CountedKind& kind : kinds_) {
    if (kind.cause == HandlerStep::Cause::message) by_type.messages[kind.name] += kind.count;
    if (kind.cause == HandlerStep::Cause::timer) by_type.timers[kind.name] += kind.count;
  }
  for (const auto& [name, times] : by_type.messages) out.messages[name] = 1;
  for (const auto& [name, times] : by_type.timers) out.timers[name] = 1;
  for (const auto& [name, times] : facts_.counts()) by_type.facts[name] += times;
  for (const auto& [name, times] : writes_.counts()) by_type.writes[name] += times;
  for (const std::string_view name : declared_records(world))
    out.findings.carried_records.emplace(name, carried_.count(name));
  return out;
}

void StepKinds::move_evidence(Evidence& of_steps, Evidence& of_run) {
  SIM_ASSERT(of_run.runs_with_step_counts == 0);
  of_run.runs_with_step_counts = of_steps.runs_with_step_counts;
  for (const auto member : kStepCounts) of_run.*member = std::move(of_steps.*member);
  of_run.findings.by_type = std::move(of_steps.findings.by_type);
  of_run.findings.carried_records = std::move(of_steps.findings.carried_records);
}

}  // namespace ordain
