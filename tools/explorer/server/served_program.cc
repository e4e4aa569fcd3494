#include "tools/explorer/server/served_program.h"

#include "sim/base/json_writer.h"
#include "sim/base/utf8.h"

namespace ordain::explorer {

std::string ServedProgram::json() const {
  std::string text;
  JsonWriter out(text);
  out.begin_object();
  out.field("title", to_valid_utf8(description_.title));
  out.field("playground", description_.playground);
  out.field("options", to_valid_utf8(description_.options));
  out.end_object();
  return text;
}

std::shared_ptr<const ProgramBuild> ServedProgram::rebuild() {
  auto out = std::make_shared<const ProgramBuild>(build_());
  std::erase_if(builds_, [](const auto& build) { return build.use_count() == 1; });
  builds_.push_back(out);
  return out;
}

std::shared_ptr<const ProgramBuild> ServedProgram::latest() {
  return builds_.empty() ? rebuild() : builds_.back();
}

}  // namespace ordain::explorer
