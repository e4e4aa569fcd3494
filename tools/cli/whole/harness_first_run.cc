#include "tools/cli/whole/harness_first_run.h"

#include <filesystem>

#include "sim/explore/campaign/wire.h"
#include "sim/explore/counterexample/state_changes.h"

namespace ordain::cli {

void SeedReport::write_members(JsonWriter& out) const {
  for (const JsonField& member : json_fields(json)) {
    out.key(member.key);
    out.number(member.value);  // writes any JSON value as it is spelled
  }
}

FirstRun::FirstRun(programs::ResultsFolder& results)
    : results_(results), staging_(results.path().empty() ? "" : results.path() + "/.first-run") {}

FirstRun::~FirstRun() { clear(); }

void FirstRun::clear() {
  std::error_code ignored;
  if (!staging_.path().empty()) std::filesystem::remove_all(staging_.path(), ignored);
}

void FirstRun::send(const SeedReport& report) {
  if (!channel_ || !staging_.is_complete()) return;
  WireWriter fields;
  fields.text(report.text);
  fields.text(report.json);
  fields.number(report.warnings.size());
  for (const std::string& warning : report.warnings) fields.text(warning);
  const std::string bytes = fields.take();
  const uint64_t size = bytes.size();
  std::fwrite(&size, sizeof size, 1, channel_.get());
  std::fwrite(bytes.data(), size, 1, channel_.get());
  std::fflush(channel_.get());
}

std::optional<SeedReport> FirstRun::adopt() {
  std::FILE* in = channel_.get();
  uint64_t size = 0;
  if (in == nullptr || std::fseek(in, 0, SEEK_SET) != 0 ||
      std::fread(&size, sizeof size, 1, in) != 1) {
    return std::nullopt;
  }
  std::string bytes(size, '\0');
  if (std::fread(bytes.data(), size, 1, in) != 1) return std::nullopt;
  WireReader fields(bytes);
  SeedReport out{std::string(fields.text()), std::string(fields.text())};
  out.warnings.resize(fields.number());
  for (std::string& warning : out.warnings) warning = fields.text();
  results_.take_files_of(staging_);
  return out;
}

}  // namespace ordain::cli
