#include "tools/explorer/lesson/lesson_file.h"

#include <filesystem>

#include "sim/base/strings.h"
#include "sim/scenario/json_reader.h"
#include "tools/explorer/lesson/lesson_check.h"
#include "tools/files/read_file.h"

namespace ordain::explorer {

namespace fs = std::filesystem;

bool is_lesson(const std::string& path) {
  std::string name = lower_case(path);
  if (name.ends_with(".gz")) name.resize(name.size() - 3);
  if (name.ends_with(".md") || name.ends_with(".markdown")) return true;
  std::error_code error;
  if (name.ends_with(".json") || !(is_stream(path) || fs::exists(path, error))) return false;
  return read_text_file(path, kMaxFileBytes).find("\n```json lesson") != std::string::npos;
}

std::vector<Problem> check_lesson_file(const Registry& registry, const std::string& text,
                                       const std::string& path) {
  if (text.find("```json ") == text.npos) {
    return {{"", "this Markdown file is not a lesson", "a lesson has a block ```json lesson", ""}};
  }
  const auto scenario = [&](const std::string& file) {
    const fs::path named = (is_stream(path) ? "." : fs::path(path).parent_path()) / file;
    std::error_code error;
    if (fs::is_other(named, error) || is_stream(named.string())) {  // reading it might never end
      throw InputError(named.string(), Problem{"", "this is not a regular file", "", ""});
    }
    return read_text_file(named.string(), kMaxFileBytes);
  };
  return check_lesson(LessonStage(read_lesson(text, path), scenario, registry));
}

}  // namespace ordain::explorer
