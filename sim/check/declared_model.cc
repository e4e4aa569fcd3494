#include "sim/check/declared_model.h"

#include <set>

#include "sim/check/named_call.h"
#include "sim/check/verdict/no_model.h"

namespace ordain::check {

std::string model_in_force(std::string_view given, const std::vector<OpRecord>& history) {
  if (!given.empty() && given != verdict::kNoModel) return std::string(given);
  std::set<std::string_view> declared;
  for (const OpRecord& record : history) {
    const NamedCall* call = named_call(record.op);
    if (call == nullptr) continue;
    if (is_polled_model(call->model)) return call->model;
    declared.insert(call->model);
  }
  return std::string(given.empty() && declared.size() == 1 ? *declared.begin() : given);
}

}  // namespace ordain::check
