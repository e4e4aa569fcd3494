// What tickets must keep, as clients see it.
#pragma once

#include <ordain/property.h>

#include <map>
#include <string>

#include "tests/guide/tickets/tickets.h"

namespace ordain::tickets {

struct DrawnOnce : Hears<DrawnOnce, Drawn> {
  static constexpr PropertyText kText{"drawn_once", "no ticket is drawn twice, crashes or not"};

  void on(const Drawn& drawn, const FactEvent& at, Report& report) {
    const auto [first, fresh] = owners.emplace(drawn.ticket, at.node);
    if (fresh) return;
    report.violated(name(),
                    "ticket " + std::to_string(drawn.ticket) + " was drawn by c" +
                        std::to_string(first->second.value) + " and then by c" +
                        std::to_string(at.node.value),
                    at);
  }

  std::map<uint64_t, NodeId> owners;  // by ticket; client cN is node N
  BOOST_DESCRIBE_CLASS(DrawnOnce, (), (owners), (), ())
};

}  // namespace ordain::tickets
