#include "sim/scenario/fact_field.h"

#include "sim/base/value_tree.h"
#include "sim/check/by_node.h"
#include "sim/run/export/value_text.h"

namespace ordain::detail {
namespace {

// Names nodes as in any property's reason, which the report then translates.
class ReasonNames final : public NodeNames {
 public:
  std::string name(NodeId node) const override { return name_of(node); }
  JsonUse json_use() const override { return JsonUse::text; }
};

}  // namespace

std::string reporter_text(const FactEvent& at) { return name_of(at.node) + " reports "; }

std::string named_value_text(std::string_view name, const std::function<void(JsonWriter&)>& write) {
  const ReasonNames names;
  const std::string value = print_fields(ValueTree::written(&names, write).root());
  return name.empty() ? value : std::string(name) + " " + value;
}

}  // namespace ordain::detail
