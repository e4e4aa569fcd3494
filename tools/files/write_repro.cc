#include "tools/files/write_repro.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <stdexcept>

#include "sim/base/describe.h"
#include "sim/base/error.h"
#include "sim/base/rng.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/repro_origin.h"
#include "tools/files/file_kinds.h"
#include "tools/files/folder_lock.h"
#include "tools/files/own_files.h"
#include "tools/files/path_claims.h"
#include "tools/files/portable_scenario.h"
#include "tools/files/program_files.h"
#include "tools/files/read_file.h"
#include "tools/process/interrupt.h"
#include "tools/process/run_deadline.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

// A scenario names its schema as it is found from its own folder. The saved one stands in another.
void move_schema(Value& tree, const fs::path& from, const fs::path& to) {
  const Value* named = tree.find("$schema");
  if (named == nullptr || named->text.find("://") != std::string::npos) return;
  std::error_code error;
  const fs::path schema = fs::absolute(from, error).parent_path() / named->text;
  if (!fs::is_regular_file(schema, error)) return tree.erase("$schema");
  const fs::path found = fs::relative(schema, fs::absolute(to, error).parent_path(), error);
  error ? tree.erase("$schema")
        : static_cast<void>(tree.set("$schema", Value::string(found.string())));
}

// What a reader finds there: the text itself where it went into a pipe.
std::string read_back(OutputFile& file, const std::string& text) {
  const std::string& written = file.flush();
  std::error_code none;
  return fs::is_regular_file(written, none) ? read_file(written, kMaxFileBytes) : text;
}

std::string replayed(const Scenario& saved, const Registry& registry) {
  const Repro repro = read_repro(saved);
  if (is_lost(repro)) {
    const auto stop = [] { return interrupted() || RunDeadline::has_passed(); };
    const auto again = replay_lost(saved, registry, repro, stop);
    const bool same = stop() || (again && again->property == repro.property);
    return same ? "" : "the run does not hang or crash when it is replayed";
  }
  if (repro.engine != kEngineVersion) {  // from the resume file or shard of an older engine
    const RunResult result = prepare_run(saved, registry).run({.stop_at_violation = false});
    const bool recurs = !repro.fingerprint || recurrence(repro, result) != nullptr;
    return recurs ? "" : "engine " + repro.engine + " found it, but this engine version does not";
  }
  const std::string digest = prepare_run(saved, registry).run().digest.hex();
  return digest == repro.digest ? ""
                                : "its digest on replay is " + digest + ", not " + repro.digest;
}

std::string replayed_text(const std::string& text, const Value& tree, const OutputFile& file,
                          const Registry& registry) {
  KnownInputs inputs(tree);
  try {
    return replayed(load_scenario(text, file.path(), registry, {}, &inputs), registry);
  } catch (const InputError& error) {
    return error.what();
  } catch (const Interrupted&) {
    return "";  // an unchecked repro is better than none
  }
}

std::set<std::string> program_hashes_in(const Value& repro) {
  std::set<std::string> out;
  if (const Value* files = repro.at_pointer("/repro/files")) {
    for (const Value& hash : files->items) out.insert(hash.text);
  }
  return out;
}

bool is_same_run(const Value& saved, const Value& tree) {
  const auto agree = [&](const std::string& pointer) {
    const Value *a = saved.at_pointer(pointer), *b = tree.at_pointer(pointer);
    return a == nullptr || b == nullptr ? a == b : write_value_inline(*a) == write_value_inline(*b);
  };
  for (const Value* each : {&saved, &tree}) {
    for (const auto& key : each->keys) {
      const bool has_paths = key.name == "$schema" || key.name == "inputs" || key.name == "repro";
      if (!has_paths && !agree(pointer_step(key.name))) return false;
    }
  }
  // A repro lists the files that were read before it was saved, so either list may be the longer.
  const std::set<std::string> a = program_hashes_in(saved), b = program_hashes_in(tree);
  return agree("/repro/digest") && agree("/repro/fingerprint") &&
         (std::includes(a.begin(), a.end(), b.begin(), b.end()) ||
          std::includes(b.begin(), b.end(), a.begin(), a.end()));
}

void close_repro(OutputFile& file, const Value& tree, const std::string& source, const Warn& warn) {
  if (file.flush().empty()) return file.close();  // a pipe or a device
  const FolderLock lock(resolved_path(file.path()).parent_path());
  std::error_code none;
  if (!fs::equivalent(file.path(), source, none)) back_up_other_repro(file.path(), tree, warn);
  file.close();
}

}  // namespace

bool accompanies_repro(const std::string& path) {
  const std::string_view ending =
      path.ends_with(kOriginalEnding) ? kOriginalEnding : kShrunkStoryEnding;
  std::error_code none;
  return path.ends_with(ending) &&
         fs::exists(path.substr(0, path.size() - ending.size()) + ".json", none);
}

std::optional<Value> find_unshrunk(const Value& tree, const std::string& path) {
  if (std::optional<Value> held = unshrunk_tree(tree)) return held;
  const std::string beside = original_of(path);
  std::error_code none;
  if (tree.at_pointer("/repro/shrunk") == nullptr || !fs::is_regular_file(beside, none)) return {};
  Value out = read_json(read_text_file(beside, kMaxFileBytes), beside);
  const Value *ours = tree.at_pointer("/repro/property"), *its = out.at_pointer("/repro/property");
  const bool is_other = ours != nullptr && (its == nullptr || its->text != ours->text);
  if (is_other || out.at_pointer("/repro/engine") == nullptr) return {};
  return out;
}

std::string safe_file_name(const std::string& name) {
  constexpr size_t kLongestName = 64, kHashDigits = 8;
  std::string out;
  bool lossy = name.size() > kLongestName;
  for (const char c : name) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                       (c == '-' && !out.empty());
    const auto byte = static_cast<unsigned char>(c);
    lossy = lossy || byte >= 0x80;
    if ((byte & 0xC0) != 0x80) out += plain ? c : '_';  // once for each UTF-8 character
  }
  if (!lossy) return out;
  return out.substr(0, kLongestName - kHashDigits - 1) + "-" +
         hex64(mix64(name_tag(name))).substr(0, kHashDigits);
}

std::string write_repro(OutputFile& file, Value tree, const std::string& source,
                        const Registry& registry) {
  move_schema(tree, source, file.path());
  if (ProgramLauncher* launcher = launcher_of(registry, tree.find("protocol")->text)) {
    // The replay comes first, since it shows which files the program reads.
    std::string why = replayed_text(portable_text(tree, file.path()), tree, file, registry);
    record_program_files(tree, *launcher);
    file.write(portable_text(tree, file.path()));
    return why;
  }
  const std::string text = portable_text(tree, file.path());
  file.write(text);
  const std::string found = text.size() > kMaxFileBytes ? text : read_back(file, text);
  return replayed_text(found, tree, file, registry);
}

void save_repro(OutputFile& file, Value tree, const std::string& source, const Registry& registry,
                const Warn& warn) {
  read_json(write_value_inline(tree), file.path());  // a key file may exceed a scenario's limits
  const Value run = tree;
  const std::string why = write_repro(file, std::move(tree), source, registry);
  if (!why.empty()) throw std::runtime_error(file.path() + " was not saved: " + why);
  close_repro(file, run, source, warn);
}

std::string save_shrunk_story(const std::string& repro, Value story, const std::string& source,
                              const Registry& registry, const Warn& warn) {
  std::error_code none;
  if (!fs::is_regular_file(fs::symlink_status(repro, none))) return "";
  try {
    OutputFile file("the shrunk story", shrunk_story_of(repro));
    require_kind("the shrunk story", file.path(), FileKind::repro);
    save_repro(file, std::move(story), source, registry, warn);
    return file.path();
  } catch (const InputError& error) {
    warn({"the shrunk story is not saved: " + error.problems().front().message});
  } catch (const std::runtime_error& error) {
    warn({error.what()});
  }
  return "";
}

void save_repro_as_found(OutputFile& file, Value tree, const std::string& source,
                         const Registry& registry, const Warn& warn) {
  move_schema(tree, source, file.path());
  if (ProgramLauncher* launcher = launcher_of(registry, tree.find("protocol")->text)) {
    record_program_files(tree, *launcher);
  }
  file.write(portable_text(tree, file.path()));
  close_repro(file, tree, source, warn);
}

bool holds_same_run(const std::string& path, const Value& tree) {
  return is_same_run(peek_json(path), tree);
}

bool holds_shrunk_run(const std::string& path, const Value& tree) {
  std::optional<Value> found = unshrunk_tree(peek_json(path));
  if (found && tree.find("about") != nullptr) found->set("about", *tree.find("about"));
  return found && is_same_run(*found, tree);
}

void back_up_other_repro(const std::string& path, const Value& tree, const Warn& warn) {
  if (peek_json(path).keys.empty() || holds_same_run(path, tree)) return;
  warn({path + " held another run, which is kept as " + back_up_file(path)});
}

}  // namespace ordain
