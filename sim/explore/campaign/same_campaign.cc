#include "sim/explore/campaign/same_campaign.h"

#include "sim/base/error.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/saved_inputs.h"

namespace ordain {

bool has_same_scenarios(const std::string& file, const std::vector<std::string>& saved,
                        const std::vector<std::string>& own) {
  if (saved.size() != own.size()) return false;
  for (size_t i = 0; i < saved.size(); ++i) {
    const SavedComparison comparison = compare_saved(saved[i], own[i]);
    if (comparison.same) continue;
    if (comparison.input.empty()) return false;
    const std::string place = "/inputs" + pointer_step(comparison.input);
    const Value tree = read_json(saved[i], file);
    const Value* path = tree.at_pointer(place + "/files/0/path");
    if (path == nullptr) path = tree.at_pointer(place + "/0/name");
    throw InputError(file,
                     Problem{place,
                             "its runs read a different input from the rest of the campaign" +
                                 (path == nullptr ? "" : " (" + write_value_inline(*path) + ")"),
                             "",
                             "run with the same files (--input " + comparison.input +
                                 "=PATH), or start a new file"});
  }
  return true;
}

}  // namespace ordain
