#include "sim/fault/action.h"

#include "sim/fault/fault_table.h"

namespace ordain {

Action::Action() = default;
Action::Action(const Action&) = default;
Action::Action(Action&&) noexcept = default;
Action& Action::operator=(const Action&) = default;
Action& Action::operator=(Action&&) noexcept = default;
Action::~Action() = default;

const ActionText& Action::text() const {
  const MessageFault* fault = message_fault(*this);
  return fault != nullptr ? message_fault_text(fault->effect) : row_of(*this).text;
}

bool Action::lasts() const {
  if (const auto* clock = as<faults::Clock>()) return clock->lasts();
  return row_of(*this).lasts && !awaits_single_message(*this);
}

Target* Action::target() {
  const auto of = [](auto& kind) -> Target* {
    if constexpr (requires { kind.target; }) return &kind.target;
    return nullptr;
  };
  return std::visit(of, kind_);
}

Target* Action::other() {
  const auto of = [](auto& kind) -> Target* {
    if constexpr (requires { kind.other; }) return &kind.other;
    return nullptr;
  };
  return std::visit(of, kind_);
}

}  // namespace ordain
