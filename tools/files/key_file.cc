#include "tools/files/key_file.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/base/text_encoding.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/read_file.h"

namespace ordain {

void read_key_file(TreeSetting& setting, const Warn& warn) {
  if (!setting.value || !setting.value->starts_with('@')) return;
  const std::string path = setting.value->substr(1);
  const std::string text = read_text_file(path, kMaxKeyFileBytes);
  std::string list;
  JsonWriter json(list);
  json.begin_array();
  size_t count = 0;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    const std::string_view key = trim_white_space(line);
    if (key.empty()) continue;
    if (++count > kMaxKeys) {
      throw InputError(path, Problem{"", "the file has too many lines",
                                     "at most " + std::to_string(kMaxKeys), ""});
    }
    json.string(key);
  }
  json.end_array();
  if (count == 0) {
    throw InputError(path, Problem{"", "the file is empty", "it must hold one value per line", ""});
  }
  if (count > kMaxValues || list.size() > kMaxFileBytes) {
    warn({path + ": too large to be saved in a repro, report or page"});
  }
  setting.value = std::move(list);
}

}  // namespace ordain
