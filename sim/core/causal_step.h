// A fact with which a program's host tells properties about messages (sim/program/causality.h).
// Only properties see it: it is no trace event, and it triggers no fault.
#pragma once

#include "sim/core/fact.h"

namespace ordain {

struct CausalStep {
  enum class Kind : uint8_t { sent, received, idle };
  Kind kind = Kind::idle;
  uint64_t stamp = 0;  // the receiver gets all that was sent with this stamp
  BOOST_DESCRIBE_CLASS(CausalStep, (), (kind, stamp), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "reports a causal step: {kind}",
                                        .kind = FactKind::bookkeeping};
};

}  // namespace ordain
