#include "sim/scenario/fault_text.h"

namespace ordain::fault_text {
namespace {

std::shared_ptr<const Table<When>> when_table() {
  static const auto table =
      Table<When>("when")
          .field("fact", &When::fact, "the name of the fact that triggers the fault")
          .required()
          .field("node", &When::node, "reported by this node; default: any node")
          .field("in", &When::in, "reported in this group; default: any group")
          .field("where", &When::where, "conditions on the fact's fields")
          .with_schema(Value::object().with("type", Value::string("object")),
                       "object: `{\"term\": 2}` or `{\"term\": {\">=\": 2}}`")
          .field("nth", &When::nth, "fires first at the n-th matching fact")
          .at_least(1)
          .field("times", &When::times, "the maximum number of injections; 0: unlimited")
          .share();
  return table;
}

void add_triggers(Table<Rule>& table) {
  table
      .field("id", &Rule::id,
             "names the fault's random choices (`fault 3#0 target`); default: its position in the "
             "list, from 0")
      .at_least(0)
      .at_most(2 * kFirstSwarmRule - 1)
      .field("name", &Rule::name, "a label for the timeline")
      .field("at", &Rule::at, "injects the fault at this time")
      .field("every", &Rule::every,
             "injects the fault repeatedly, at intervals sampled from this range")
      .at_least(milliseconds(1))
      .field("from", &Rule::from, "with `every`: the start of the first interval")
      .maybe_object("when", &Rule::when, when_table(), "injects the fault when a fact is reported")
      .field("after", &Rule::after, "the delay between the trigger and the injection")
      .field("times", &Rule::times, "with `every`: the maximum number of injections; 0: unlimited")
      .field("for", &Rule::lasts, "reverts the fault after a time sampled from this range");
}

}  // namespace

std::shared_ptr<const Table<Rule>> rule_table() {
  static const auto table = [] {
    Table<Rule> out("fault");
    add_triggers(out);
    return out.inlined(&Rule::what, action_table()).share();
  }();
  return table;
}

}  // namespace ordain::fault_text
