#include "tools/programs/grader/lab/bundled_labs.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/json_reader.h"
#include "tools/programs/grader/submission/language_versions.h"
#include "tools/programs/grader/submission/languages.h"

namespace ordain::grader {
namespace {

bool is_in_language_folder(const ProjectFile& file) {
  return find_language(file.path.substr(0, file.path.find('/'))) != nullptr;
}

// Pins the lab to this engine, and records the language for `lab package`.
std::string with_language_and_engine(const std::string& text, const std::string& language) {
  const Value tree = read_json(text, "lab.json");
  Value out = Value::object();
  for (size_t i = 0; i < tree.keys.size(); ++i) {
    out.set(tree.keys[i].name, tree.items[i]);
    if (tree.keys[i].name != "name" || language.empty()) continue;
    out.set("language", Value::string(language));
    Value versions = Value::object();
    for (const auto& [name, each] : bundled_versions()) versions.set(name, Value::string(each));
    out.set("versions", std::move(versions));
  }
  out.set("engine", Value::string(std::string(kEngineVersion)));
  return write_value(out);
}

BundledLab find_bundled_lab(const std::string& name) {
  std::vector<std::string> names;
  for (const BundledLab& lab : bundled_labs()) {
    if (lab.name == name) return lab;
    names.push_back(lab.name);
  }
  throw InputError("NAME", Problem{"", "there is no lab \"" + name + "\"",
                                   "one of: " + join(names, ", "), did_you_mean(name, names)});
}

}  // namespace

std::vector<ProjectFile> embedded_folder(const std::string& folder) {
  std::vector<ProjectFile> out;
  for (ProjectFile& file : embedded_files()) {
    if (!file.path.starts_with(folder + "/")) continue;
    out.push_back({file.path.substr(folder.size() + 1), std::move(file.text)});
  }
  return out;
}

std::vector<BundledLab> bundled_labs() {
  std::vector<BundledLab> out;
  for (const ProjectFile& file : embedded_folder("labs")) {
    const std::string name = file.path.substr(0, file.path.find('/'));
    if (file.path != name + "/lab.json") continue;
    const Value tree = read_json(file.text, file.path);
    const Value* title = tree.find("title");
    BundledLab lab{name, title != nullptr ? title->text : name, {}};
    for (const std::string& language : language_names()) {
      if (embedded_folder("labs/" + name + "/" + language).empty()) continue;
      lab.languages.emplace_back(language);
    }
    out.push_back(std::move(lab));
  }
  return out;
}

NewLab write_lab(const std::string& name, const std::string& language, const std::string& folder) {
  const std::vector<std::string> languages = find_bundled_lab(name).languages;
  std::vector<ProjectFile> files = embedded_folder("labs/" + name);
  std::erase_if(files, is_in_language_folder);
  NewLab out;
  if (!languages.empty()) {
    if (std::count(languages.begin(), languages.end(), language) == 0) {
      throw InputError(
          "--lang", Problem{"",
                            language.empty() ? "this lab needs a language"
                                             : "this lab has no skeleton in " + language,
                            "one of: " + join(languages, ", "), did_you_mean(language, languages)});
    }
    out.language = language;
    for (const std::string& source : {"labs/" + name + "/", std::string("labs/common/")}) {
      for (ProjectFile& file : embedded_folder(source + language)) files.push_back(std::move(file));
    }
  }
  for (ProjectFile& file : files) {
    if (file.path == "lab.json") file.text = with_language_and_engine(file.text, out.language);
    if (file.path == "README.md" && !languages.empty()) file.text += handout_version_text(language);
    out.files.push_back(file.path);
  }
  write_new_folder(folder, files);
  return out;
}

}  // namespace ordain::grader
