#include "sim/scenario/key_advice.h"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/request/tree_edits.h"

namespace ordain {
namespace key_advice {
namespace {

// Returns the object in which the file has this key, or null.
Value* owner_of(const Key& key, Value& tree) {
  for (const Key& each : tree.keys) {
    if (each.place.line == key.place.line && each.place.column == key.place.column) return &tree;
  }
  for (Value& item : tree.items) {
    if (Value* found = owner_of(key, item)) return found;
  }
  return nullptr;
}

void rename_in_setting(TreeSetting& setting, const std::string& from, const std::string& to) {
  setting.pointer =
      replace_all(setting.pointer + "/", pointer_step(from) + "/", pointer_step(to) + "/");
  setting.pointer.pop_back();
  if (setting.value) setting.value = replace_all(*setting.value, to_json(from), to_json(to));
}

size_t count_values(const Value& tree) {
  size_t out = 1;
  for (const Value& item : tree.items) out += count_values(item);
  return out;
}

// Reads a job's files once for all trials.
class TrialInputs : public InputSource {
 public:
  explicit TrialInputs(InputSource* files) : files_(files) {}
  std::shared_ptr<const Input> given(const std::string& name) override {
    if (!given_.contains(name)) given_.emplace(name, files_->given(name));
    return given_.at(name);
  }
  Input find(const std::string& pattern, Problem& problem) override {
    if (!found_.contains(pattern)) {
      Input input = files_->find(pattern, problem);
      found_.try_emplace(pattern, std::move(input), problem);
    }
    problem = found_.at(pattern).second;
    return found_.at(pattern).first;
  }

 private:
  InputSource* files_;
  Inputs given_;
  std::map<std::string, std::pair<Input, Problem>> found_;
};

// The input as the user wrote it, before it was brought into the standard form.
struct WrittenInput {
  const Value& tree;
  const Registry& registry;
  const ScenarioRequest& request;
  InputSource* files;
  std::vector<std::string> errors = load_errors(tree, registry, request, files);

  bool is_improvement(const std::vector<std::string>& left) const {
    return left.size() < errors.size() &&
           std::includes(errors.begin(), errors.end(), left.begin(), left.end());
  }

  // Another error may keep the loader from reading the edited key. That shows if a value which
  // fits nowhere gives the same errors.
  bool is_repaired_in_file(const Key& key, const std::function<void(Value&)>& edit) const {
    const auto errors_after = [&](bool spoils_value) {
      Value edited = tree;
      Value* owner = owner_of(key, edited);
      if (owner == nullptr) return errors;
      if (spoils_value) owner->set(key.name, Value::array({Value::array({Value::object()})}));
      edit(*owner);
      return load_errors(edited, registry, request, files);
    };
    const std::vector<std::string> left = errors_after(false);
    return is_improvement(left) && (left.empty() || errors_after(true) != left);
  }

  bool is_repaired_by_name(const Key& key, const std::string& name) const {
    if (key.place.line > 0) {
      return is_repaired_in_file(
          key, [&](Value& owner) { tree_edits::rename_key(owner, {key.name}, name); });
    }
    if (key.place.column == 0 || key.place.column > request.settings.size()) return false;
    ScenarioRequest changed = request;
    rename_in_setting(changed.settings[key.place.column - 1], key.name, name);
    return is_improvement(load_errors(tree, registry, changed, files));
  }

  std::string advice_for(const detail::UnknownKey& unknown) const {
    const Key& key = unknown.key;
    // The keys of these sections depend on the protocol, so no list beside the error has them.
    for (const char* section : {"config", "where"}) {
      const auto move = [&](Value& owner) { tree_edits::move_into(owner, key.name, section); };
      if (key.place.line > 0 && is_listed(section, unknown.known) && is_repaired_in_file(key, move))
        return "move it into \"" + std::string(section) + "\": {" + to_json(key.name) + ": ...}";
    }
    for (const std::string& name : likely_spellings(key.name, unknown.known)) {
      if (is_repaired_by_name(key, name)) return "did you mean " + to_json(name) + "?";
    }
    return "";
  }
};

std::vector<Problem> with_verified_advice(const ScenarioError& error, const WrittenInput& input) {
  constexpr size_t kMostTried = 10, kValuesTried = 10'000, kShortList = 16;
  // Each trial loads the whole file, so a large one gets advice for fewer keys.
  const size_t most = std::clamp<size_t>(kValuesTried / count_values(input.tree), 1, kMostTried);
  std::vector<Problem> problems = error.problems();
  size_t tried = 0;
  std::string
      list;  // a long one would hide advice, so it waits for a key of its object without any
  for (const detail::UnknownKey& unknown : error.unknown_keys) {
    for (Problem& problem : problems) {
      if (problem.place != unknown.place || problem.message != unknown.message) continue;
      problem.suggestion = tried++ < most ? input.advice_for(unknown) : "";
      if (!problem.allowed.empty()) list = std::exchange(problem.allowed, "");
      if (problem.suggestion.empty() || unknown.known.size() <= kShortList)
        problem.allowed = std::exchange(list, "");
    }
  }
  return problems;
}

}  // namespace
}  // namespace key_advice

void detail::UnknownKey::report(const At& object, std::string text, std::string allowed,
                                Reading& reading) {
  reading.problem(key.place, object.pointer(), std::move(text), std::move(allowed),
                  reading.suggest(key.name, known));
  if (reading.unlisted_ > 0) return;
  place = reading.problems_.back().problem.place;
  message = reading.problems_.back().problem.message;
  reading.unknown_keys_.push_back(std::make_shared<UnknownKey>(*this));
}

std::vector<detail::UnknownKey> detail::UnknownKey::all_of(const Reading& reading) {
  std::vector<UnknownKey> out;
  out.reserve(reading.unknown_keys_.size());
  for (const auto& each : reading.unknown_keys_) out.push_back(*each);
  return out;
}

std::string guide_of(const InputError& error) {
  const auto* known = dynamic_cast<const ScenarioError*>(&error);
  return known != nullptr ? known->guide : "";
}

std::vector<std::string> likely_spellings(const std::string& word, std::vector<std::string> known) {
  std::vector<std::string> out;
  while (out.size() < 3) {
    const std::optional<std::string> next = nearest(word, known);
    if (!next) break;
    std::erase(known, out.emplace_back(*next));
  }
  return out;
}

std::vector<std::string> load_errors(const Value& tree, const Registry& registry,
                                     const ScenarioRequest& request, InputSource* files) {
  std::vector<std::string> out;
  try {
    resolve_request(tree, "", registry, request, files);
  } catch (const InputError& error) {
    for (const Problem& problem : error.problems()) out.push_back(problem.message);
  }
  std::sort(out.begin(), out.end());
  return out;
}

Scenario resolve_with_advice(const Value& tree, const std::string& source, const Registry& registry,
                             const ScenarioRequest& request, InputSource* files,
                             std::vector<Problem>* warnings) {
  try {
    return resolve_request(tree, source, registry, request, files, warnings);
  } catch (const ScenarioError& error) {
    if (error.unknown_keys.empty()) throw;
    key_advice::TrialInputs inputs(files);
    const key_advice::WrittenInput input{tree, registry, request,
                                         files != nullptr ? &inputs : nullptr};
    throw ScenarioError(error.source(), key_advice::with_verified_advice(error, input));
  }
}

}  // namespace ordain
