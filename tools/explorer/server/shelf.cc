#include "tools/explorer/server/shelf.h"

#include <algorithm>
#include <iterator>

#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/scenario.h"
#include "tools/explorer/server/public_files.h"
#include "tools/files/lab_facts.h"

namespace ordain::explorer {
namespace {

namespace fs = std::filesystem;

constexpr size_t kMostFiles = 10'000;

std::string text_of(const Value& scenario, std::string_view member) {
  const Value* value = scenario.find(member);
  return value != nullptr && value->is(Value::Kind::string) ? value->text : "";
}

// What it expects other than to pass, or "".
std::string expected(const Value& scenario) {
  const Value* expect = scenario.find("expect");
  if (expect == nullptr) return "";
  if (expect->find("violates") != nullptr) return "violation";
  const std::string verdict = text_of(*expect, "verdict");
  return verdict == "pass" ? "" : verdict;
}

// Empty where the text is no scenario: whoever edits it sees why, the others need not.
std::string entry(const Shelf& shelf, const std::string& file) {
  std::string out;
  try {
    const std::string text = shelf.text(file).value_or("");
    const Value scenario = read_json(text, file);
    const std::string protocol = text_of(scenario, "protocol"), name = text_of(scenario, "name");
    if (protocol.empty() || !resembles_scenario(text)) return "";
    JsonWriter json(out);
    json.begin_object();
    json.field("file", file);
    json.field("name", name.empty() ? file : name);
    json.field("about", text_of(scenario, "about"));
    json.field("protocol", protocol);
    if (const std::string expects = expected(scenario); !expects.empty()) {
      json.field("expects", expects);
    }
    json.end_object();
  } catch (const InputError&) {
    return "";
  }
  return out;
}

std::string text_or_empty(const Folder& folder, const std::string& file) {
  try {
    return folder.read_text(file).value_or("");
  } catch (const InputError&) {
    return "";
  }
}

std::string single_file_name(const fs::path& root) {
  std::error_code error;
  return fs::is_regular_file(root, error) ? fs::canonical(root, error).filename().string() : "";
}

}  // namespace

bool is_scenario_file(const std::string& path) {
  return path.ends_with(".json") && !path.ends_with("schema.json") && path != "index.json";
}

Shelf::Shelf(const fs::path& root, const Registry* registry)
    : only_file_(single_file_name(root)),
      folder_(only_file_.empty() ? root : fs::canonical(root).parent_path()),
      registry_(registry) {}

Shelf Shelf::of_working_directory(const Registry* registry) {
  Shelf out(".", registry);
  out.lists_subfolders_ = false;
  return out;
}

std::optional<std::string> Shelf::text(const std::string& file) const {
  const std::optional<std::string> written = folder_.read_text(file);
  return written ? completed(*written, file) : written;
}

std::string Shelf::completed(const std::string& text, const std::string& file) const {
  if (registry_ == nullptr || !is_scenario_file(file)) return text;
  try {
    Value tree = read_json(text, file);
    const std::string written = write_value_inline(tree);
    read_lab_facts(tree, folder_.root() / file, *registry_);
    if (write_value_inline(tree) == written) return text;
    if (tree.find("name") == nullptr) tree.set("name", Value::string(fs::path(file).stem()));
    return write_scenario(tree);
  } catch (const InputError&) {
    return text;  // the page reports the error
  }
}

std::vector<std::string> Shelf::candidates() const {
  if (!only_file_.empty()) {
    std::set<std::string> files = saved_;
    files.insert(only_file_);
    return {files.begin(), files.end()};
  }
  std::vector<std::string> out;
  std::error_code error;
  fs::recursive_directory_iterator at(folder_.root(), error);
  for (; !error && at != fs::recursive_directory_iterator(); at.increment(error)) {
    if (!lists_subfolders_) at.disable_recursion_pending();
    const fs::path name = at->path().filename();
    if (name.string().starts_with('.') || name == "node-files") {  // those of a tested program
      at.disable_recursion_pending();
      continue;
    }
    const std::string path = at->path().lexically_relative(folder_.root()).string();
    const bool wanted = is_scenario_file(path) || path.ends_with(".md");
    if (wanted && at->is_regular_file(error)) out.push_back(path);
    if (out.size() == kMostFiles) break;
  }
  std::sort(out.begin(), out.end());
  return out;
}

std::set<std::string> Shelf::documents(const std::vector<std::string>& candidates) const {
  std::vector<std::string> pending{"lessons/README.md", "lessons/TEACHING.md"};
  for (const std::string& file : candidates) {
    if (file.ends_with(".md") && resembles_lesson(text_or_empty(folder_, file))) {
      pending.push_back(file);
    }
  }
  std::set<std::string> out;
  while (!pending.empty()) {
    const std::string file = std::move(pending.back());
    pending.pop_back();
    if (is_image_file(file) && folder_.read(file)) out.insert(file);
    if (!std::binary_search(candidates.begin(), candidates.end(), file)) continue;
    if (!out.insert(file).second) continue;
    for (std::string& linked : linked_documents(file, text_or_empty(folder_, file))) {
      pending.push_back(std::move(linked));
    }
  }
  return out;
}

std::vector<std::string> Shelf::files() const {
  std::vector<std::string> out = candidates();
  const std::set<std::string> texts = documents(out);
  std::erase_if(out, [&](const std::string& file) {
    return is_scenario_file(file) ? !resembles_scenario(text_or_empty(folder_, file))
                                  : !texts.contains(file);
  });
  std::copy_if(texts.begin(), texts.end(), std::back_inserter(out), is_image_file);
  std::sort(out.begin(), out.end());
  return out;
}

std::optional<std::string> Shelf::read(const std::string& file) const {
  if (is_image_file(file) && documents(candidates()).contains(file)) return folder_.read(file);
  if (!file.ends_with(".json") && !file.ends_with(".md")) return std::nullopt;
  if (!only_file_.empty() && file != only_file_ && !saved_.contains(file)) return std::nullopt;
  std::optional<std::string> text = this->text(file);
  if (!text || file.ends_with("scenario.schema.json") || file.ends_with("trace.schema.json"))
    return text;
  const bool is_public = file.ends_with(".json")
                             ? saved_.contains(file) || resembles_scenario(*text)
                             : resembles_lesson(*text) || documents(candidates()).contains(file);
  return is_public ? text : std::nullopt;
}

const std::string& Shelf::entry_of(const std::string& file) {
  std::error_code error;
  const fs::path path = folder_.root() / file;
  const fs::file_time_type time = fs::last_write_time(path, error);
  const uint64_t size = fs::file_size(path, error);
  Known& known = known_[file];
  if (known.time != time || known.size != size) {
    known = {time, size, entry(*this, file)};
  }
  return known.entry;
}

std::string Shelf::index(const std::function<bool(const std::string& file)>& is_wanted) {
  std::string out;
  for (const std::string& file : candidates()) {
    if (!is_scenario_file(file) || (is_wanted && !is_wanted(file))) continue;
    const std::string& entry = entry_of(file);
    if (!entry.empty()) out += (out.empty() ? "" : ",\n") + entry;
  }
  return "[" + out + "]\n";
}

}  // namespace ordain::explorer
