#include "tools/files/saved_program.h"

#include <filesystem>
#include <stdexcept>

#include "sim/explore/campaign/campaign_header.h"
#include "sim/explore/campaign/record_file.h"
#include "sim/explore/campaign/resume_file.h"
#include "sim/explore/campaign/shard_report.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/read_file.h"

namespace ordain {
namespace {

SavedProgram program_of_repro(const std::string& path) {
  const Value tree = read_json(read_text_file(path, kMaxFileBytes), path);
  const auto texts_at = [&](const char* pointer) {
    std::map<std::string, std::string> out;
    const Value* object = tree.at_pointer(pointer);
    for (size_t i = 0; object != nullptr && i < object->keys.size(); ++i)
      out[object->keys[i].name] = object->items[i].text;
    return out;
  };
  const Value* engine = tree.find("fault_semantics");
  if (engine == nullptr) engine = tree.at_pointer("/repro/engine");
  const Value* folder = tree.at_pointer("/repro/folder");
  return {.is_repro = true,
          .files = texts_at("/repro/files"),
          .versions = texts_at("/repro/versions"),
          .rules = engine != nullptr ? EngineRules::of_engine(engine->text) : EngineRules{},
          .folder = folder != nullptr ? folder->text : ""};
}

SavedProgram program_of_campaign(const std::string& path) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return {};
  const Records records = read_records(path);
  ProgramHashes hashes;
  std::string engine;
  if (const ResumeHeader header(records.head); header.is_resume_file) {
    engine = header.engine;
    for (const std::string& record : records.items)
      hashes.merge(hashes_in_resume_record(record, engine));
  } else if (const auto shard = read_shard_header(path, records.head)) {
    engine = shard->engine;
    for (const std::string& record : records.items)
      hashes.merge(decode_block(record, shard->engine).program);
  }
  return {.files = {hashes.begin(), hashes.end()}, .rules = EngineRules::of_engine(engine)};
}

SavedProgram program_of_runs(const SavedRuns& runs) {
  try {
    SavedProgram out = runs.repro.empty() ? SavedProgram{} : program_of_repro(runs.repro);
    for (const std::string& path : runs.campaigns) {
      SavedProgram campaign = program_of_campaign(path);
      if (!out.is_repro && out.files.empty()) out.rules = campaign.rules;
      out.files.merge(campaign.files);
    }
    out.shard_group = runs.shard_group;
    return out;
  } catch (const InputError&) {
    return {};
  } catch (const std::out_of_range&) {
    return {};
  }
}

}  // namespace

SavedProgram read_saved_program(const SavedRuns& runs) {
  constexpr size_t kLongestFolder = 2048;  // half of PATH_MAX
  SavedProgram out = program_of_runs(runs);
  const std::filesystem::path folder = out.folder;
  const bool is_plain = folder.is_absolute() && folder.has_filename() &&
                        folder.lexically_normal().string() == out.folder &&
                        out.folder.find('\0') == std::string::npos;
  if (!folder.empty() && (!is_plain || out.folder.size() > kLongestFolder)) {
    throw InputError(runs.repro, Problem{"/repro/folder", "this is no plain, absolute path", "",
                                         "correct or remove this key"});
  }
  return runs.checks_fix ? SavedProgram{.folder = out.folder} : out;
}

}  // namespace ordain
