#include "tools/explorer/server/findings.h"

#include <sys/stat.h>

#include <algorithm>
#include <vector>

#include "sim/base/error.h"
#include "sim/scenario/json_reader.h"
#include "tools/explorer/server/folder.h"
#include "tools/files/write_repro.h"

namespace ordain::explorer {
namespace {

namespace fs = std::filesystem;

constexpr size_t kMostListed = 100;
constexpr std::string_view kIsViolated = " is violated: ";

struct Saved {
  std::string file;
  int64_t ms = 0;  // since 1970
};

std::vector<Saved> newest_first(const fs::path& folder) {
  std::vector<Saved> out;
  std::error_code error;
  fs::directory_iterator at(folder, error);
  for (; !error && at != fs::directory_iterator(); at.increment(error)) {
    const std::string name = at->path().filename().string();
    struct stat file {};
    if (name.starts_with('.') || !name.ends_with(".json")) continue;
    if (is_original_of_shrunk(at->path())) continue;
    if (stat(at->path().c_str(), &file) != 0 || !S_ISREG(file.st_mode)) continue;
#ifdef __APPLE__
    const timespec written = file.st_mtimespec;
#else
    const timespec written = file.st_mtim;
#endif
    out.push_back({name, written.tv_sec * 1'000 + written.tv_nsec / 1'000'000});
  }
  std::sort(out.begin(), out.end(), [](const Saved& a, const Saved& b) {
    return a.ms != b.ms ? a.ms > b.ms : a.file < b.file;
  });
  if (out.size() > kMostListed) out.resize(kMostListed);
  return out;
}

std::string text_at(const Value& object, std::string_view member) {
  const Value* value = object.find(member);
  return value != nullptr && value->is(Value::Kind::string) ? value->text : "";
}

// Repros of releases up to 0.8 have the reason only in the last line of their story.
std::string reason_of(const Value& repro) {
  if (repro.find("reason") != nullptr) return text_at(repro, "reason");
  const Value* story = repro.find("story");
  if (story == nullptr || story->items.empty()) return "";
  const std::string& last = story->items.back().text;
  const size_t at = last.find(kIsViolated);
  return at == last.npos ? "" : last.substr(at + kIsViolated.size());
}

// Empty where the text is no saved failure.
std::string entry(const Saved& saved, const std::string& text) {
  try {
    const Value scenario = read_json(text, saved.file);
    const Value* repro = scenario.find("repro");
    const std::string property = repro == nullptr ? "" : text_at(*repro, "property");
    if (property.empty()) return "";
    Value out = Value::object()
                    .with("file", Value::string(saved.file))
                    .with("name", Value::string(text_at(scenario, "name")))
                    .with("protocol", Value::string(text_at(scenario, "protocol")))
                    .with("property", Value::string(property))
                    .with("saved_ms", Value::number(std::to_string(saved.ms)));
    const Value* shrunk = repro->find("shrunk");
    if (shrunk == nullptr) return write_value_inline(out);
    out.set("reason", Value::string(reason_of(*repro)));
    for (const char* count : {"faults", "operations"}) {
      if (const Value* value = shrunk->find(count)) out.set(count, *value);
    }
    return write_value_inline(out);
  } catch (const InputError&) {
    return "";
  }
}

}  // namespace

bool is_original_of_shrunk(const fs::path& file) { return accompanies_repro(file.string()); }

std::string Findings::index() const {
  std::string out;
  for (const Saved& saved : newest_first(folder_)) {
    const std::string one = entry(saved, read(saved.file).value_or(""));
    if (!one.empty()) out += (out.empty() ? "" : ",\n") + one;
  }
  return "[" + out + "]\n";
}

std::optional<std::string> Findings::read(const std::string& file) const {
  std::error_code error;
  if (!file.ends_with(".json") || !fs::is_directory(folder_, error)) return std::nullopt;
  return Folder(folder_).read(file);
}

}  // namespace ordain::explorer
