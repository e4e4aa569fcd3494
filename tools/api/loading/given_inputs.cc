#include "tools/api/loading/given_inputs.h"

#include <exception>
#include <utility>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/request/setting_names.h"
#include "sim/scenario/saved_inputs.h"
#include "tools/api/loading/saved_tables.h"
#include "tools/api/loading/scenario_candidates.h"
#include "tools/api/loading/scenario_guide.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/loading/unmet_settings.h"
#include "tools/files/input_reference.h"
#include "tools/files/key_file.h"
#include "tools/files/lab_facts.h"
#include "tools/files/read_file.h"
#include "tools/files/write_repro.h"

namespace ordain {
namespace {

bool has_input_hash(const Input& input, const std::string& hash) {
  return hash_of_entry(hashed_form(input)) == hash;
}

// A job sees the names of its files, so a renamed file must get its saved name back.
std::shared_ptr<const Input> with_names(Input input, const std::vector<std::string>& names) {
  for (size_t i = 0; names.size() == input.size() && i < names.size(); ++i) {
    input[i].name = names[i];
  }
  return std::make_shared<const Input>(std::move(input));
}

bool is_sweep_point(const ScenarioRequest& request) {
  return !request.settings.empty() && request.settings.back().option == "--sweep";
}

ScenarioError with_typed_name(const InputError& error, const std::string& system,
                              const Registry& registry) {
  return {error.source(), with_system_name(error.problems(), system, registry), guide_of(error)};
}

std::string requested_system(const Value& tree, const ScenarioRequest& request) {
  std::string out = system_in_file(tree);
  for (const TreeSetting& setting : request.settings) {
    if (is_listed(setting.pointer, {"protocol", "/protocol"})) out = setting.value.value_or("");
  }
  return out;
}

Value unshrunk_or_itself(Value tree, const std::string& path) {
  if (std::optional<Value> found = find_unshrunk(tree, path)) return std::move(*found);
  if (tree.at_pointer("/repro/shrunk") == nullptr) return tree;
  throw InputError(path, Problem{"", "this shrunk repro does not hold its unshrunk run", "",
                                 "put " + original_of(path) + " beside it"});
}

}  // namespace

// The inputs of one scenario.
class GivenInputs::Source : public InputSource {
 public:
  enum class Kind : uint8_t { scenario, repro, report };

  Source(GivenInputs& all, const Value& tree, std::string file, Kind kind,
         const SettingList& settings)
      : all_(all), file_(std::move(file)), kind_(kind), folder_(file_, {}, all.decoding_) {
    if (const Value* inputs = tree.find("inputs")) top_.set("inputs", *inputs);
    for (const TreeSetting& setting : settings) {
      if (setting.is_within("inputs")) settings_.push_back(setting);
    }
  }

  std::shared_ptr<const Input> given(const std::string& name) override {
    apply_setting_list(top_, std::exchange(settings_, {}));
    if (all_.names_.empty() && top_.find("inputs")->keys.size() == 1) all_.name_inputs(name);
    all_.names_.insert(name);
    const Value& entry = *top_.find("inputs")->find(name);
    const bool hashed = entry.find("hash") != nullptr;
    if (all_.typed_for(name).empty()) return hashed ? follow(entry, name) : nullptr;
    if (hashed || kind_ != Kind::scenario) {
      if (const auto same = all_.read_with_hash(name, hash_of_entry(entry))) {
        all_.used_.insert(name);
        return hashed ? with_names(*same, names_in_reference(entry, file_)) : nullptr;
      }
    }
    if (kind_ == Kind::report) return for_another_scenario(entry, name);
    if (hashed) throw mismatch(entry, name);
    all_.used_.insert(name);
    return all_.read(name);
  }

  Input find(const std::string& pattern, Problem& problem) override {
    return folder_.find(pattern, problem);
  }

 private:
  std::shared_ptr<const Input> follow(const Value& entry, const std::string& name) const {
    return std::make_shared<const Input>(follow_reference(entry, name, file_));
  }

  // Several scenarios of a campaign may each have their own input of this name.
  std::shared_ptr<const Input> for_another_scenario(const Value& entry, const std::string& name) {
    all_.mismatches_.emplace(name, mismatch(entry, name));
    try {
      return entry.find("hash") != nullptr ? follow(entry, name) : nullptr;
    } catch (const InputError&) {
      throw mismatch(entry, name);
    }
  }

  InputError mismatch(const Value& entry, const std::string& name) const {
    const std::string path = path_in_reference(entry, file_);
    return {file_, Problem{"/inputs" + pointer_step(name),
                           "these are not the files that the saved run read: --input " +
                               join(all_.typed_for(name), " --input "),
                           "they must have the same contents, in the same order",
                           path.empty() ? "" : "it read " + path}};
  }

  GivenInputs& all_;
  std::string file_;
  Kind kind_;
  InputFiles folder_;
  Value top_ = Value::object();  // only "inputs"
  SettingList settings_;         // not yet applied: the loader reports their errors first
};

GivenInputs::GivenInputs(const Registry& registry, std::vector<std::string> typed, Warn warn,
                         Decoding decoding)
    : registry_(registry),
      options_(std::move(typed)),
      warn_(std::move(warn)),
      decoding_(decoding),
      files_("", {}, decoding) {
  name_inputs("text");
}

// Gives `name` to the paths that were typed without one. No input may have been read yet.
void GivenInputs::name_inputs(const std::string& name) {
  typed_ = options_;
  for (std::string& one : typed_) {
    if (is_unnamed_input(one)) one.insert(0, name + "=");
  }
  files_ = InputFiles("", typed_, decoding_);
}

std::vector<std::string> GivenInputs::typed_for(const std::string& name) const {
  std::vector<std::string> out = typed_;
  std::erase_if(out, [&](const std::string& one) { return one.substr(0, one.find('=')) != name; });
  return out;
}

std::shared_ptr<const Input> GivenInputs::read(const std::string& name) {
  std::shared_ptr<const Input>& input = read_[name];
  if (input == nullptr) input = files_.given(name);
  return input;
}

// Engines up to 0.4 hashed the raw bytes of files, so those are tried as well; and so is each path
// alone, since `merge` may need one for each scenario. Returns null if nothing has the hash.
std::shared_ptr<const Input> GivenInputs::read_with_hash(const std::string& name,
                                                         const std::string& hash) {
  std::exception_ptr refusal;
  try {
    if (has_input_hash(*read(name), hash)) return read(name);
  } catch (const InputError&) {
    refusal = std::current_exception();
  }
  const std::vector<std::string> files = typed_for(name);
  std::vector<InputFiles> attempts{InputFiles("", files, Decoding::none)};
  for (size_t i = 0; files.size() > 1 && i < files.size(); ++i) {
    for (const Decoding decoding : {Decoding::text, Decoding::none}) {
      attempts.emplace_back("", std::vector{files[i]}, decoding);
    }
  }
  for (InputFiles& attempt : attempts) {
    try {
      std::shared_ptr<const Input> input = attempt.given(name);
      if (input != nullptr && has_input_hash(*input, hash)) return input;
    } catch (const InputError&) {
      if (!refusal) refusal = std::current_exception();
    }
  }
  if (refusal) std::rethrow_exception(refusal);
  return nullptr;
}

Scenario GivenInputs::load_file(const std::string& path, const ScenarioRequest& request) try {
  ScenarioRequest expanded = request;
  for (TreeSetting& setting : expanded.settings) read_key_file(setting, warn_);
  const auto trial_of = [this](const ScenarioCandidate& candidate) {
    return [this, candidate](const ScenarioRequest& changed) {
      try {
        load_candidate(candidate, changed);
        return true;
      } catch (const InputError&) {
        return false;
      }
    };
  };
  std::exception_ptr error, error_of_substitute;
  for (const ScenarioCandidate& candidate :
       scenario_candidates(registry_, path, expanded, options_)) {
    const std::string &text = candidate.text, &warning = candidate.warning;
    std::optional<Scenario> loaded;
    try {
      Scenario out = load_candidate(candidate, expanded);
      if (!warning.empty()) warn_({warning});
      if (candidate.is_plain) {
        const std::string swarm = find_named_scenario(registry_, path).files.front();
        warn_(plain_scenario_warning(path, out, expanded, registry_,
                                     trial_of({swarm, "", {{"/reach", "[]"}}}),
                                     trial_of(candidate)));
      }
      loaded.emplace(std::move(out));
    } catch (const InputError&) {
      // A generated scenario has no keys of its own that could obscure the option's error.
      if (!error || !text.empty())
        (warning.empty() ? error : error_of_substitute) = std::current_exception();
    }
    if (!loaded) continue;
    if (request.is_for_token) return std::move(*loaded);
    loaded->requested.has_options = !request.settings.empty() || !request.faults.empty();
    refuse_unmet_settings(*loaded, request, registry_);
    // A file's own mistakes leave it undecided instead, so that an older file still opens.
    if (!request.settings.empty() && !scenario_mistakes(*loaded).empty() &&
        (!trial_of(candidate)({}) || scenario_mistakes(load_candidate(candidate, {})).empty()))
      refuse_mistakes(*loaded);
    return std::move(*loaded);
  }
  std::rethrow_exception(error ? error : error_of_substitute);
} catch (const InputError& error) {
  throw with_typed_name(error, system_in_name(path, registry_), registry_);
}

Scenario GivenInputs::load_candidate(const ScenarioCandidate& candidate, ScenarioRequest request) {
  const auto& [path, text, first, warning, is_plain] = candidate;
  const std::string file = replaced_file(path, request.replaced_folder);
  request.settings.insert(request.settings.begin(), first.begin(), first.end());
  return load(text.empty() ? read_text_file(file, kMaxFileBytes) : text, file, request);
}

Scenario GivenInputs::load(std::string_view text, const std::string& path,
                           const ScenarioRequest& request) {
  Value tree = read_json(text, path);
  if (request.unshrunk) tree = unshrunk_or_itself(std::move(tree), path);
  Scenario out = load_tree(std::move(tree), path, request);
  if (out.repro() == nullptr) return out;
  out.load_alike = [typed = options_, path, request](Value other, const Registry& registry) {
    return GivenInputs(registry, typed).load_tree(std::move(other), path, request);
  };
  return out;
}

Scenario GivenInputs::load_tree(Value tree, const std::string& path,
                                const ScenarioRequest& request) {
  read_lab_facts(tree, path, registry_);
  const auto kind = tree.find("repro") != nullptr ? Source::Kind::repro : Source::Kind::scenario;
  ScenarioRequest resolved = request;
  std::vector<Problem> warnings;
  Scenario out;
  try {
    resolved.settings = resolve_setting_names(resolved.settings, tree, registry_);
    Source source(*this, tree, path, kind, resolved.settings);
    restore_table_headers(tree, registry_, source);
    try {
      out = resolve_request(tree, path, registry_, resolved, &source, &warnings);
    } catch (ScenarioError& error) {
      if (kind == Source::Kind::scenario)
        error.guide = scenario_guide(tree, error.problems(), registry_);
      throw;
    }
  } catch (const InputError& error) {
    throw with_typed_name(error, requested_system(tree, request), registry_);
  }
  if (!warnings.empty() && !is_sweep_point(request)) warn_({InputError(path, warnings).what()});
  return out;
}

Scenario GivenInputs::load_reported(std::string_view text, const std::string& path,
                                    const std::string& report) {
  Value tree = read_json(text, path);
  Source source(*this, tree, report, Source::Kind::report, {});
  return read_scenario(std::move(tree), path, registry_, {}, &source);
}

void GivenInputs::check_all_used() const {
  Value inputs = Value::object();
  for (const std::string& name : names_) inputs.set(name, {});
  files_.check_names(Value::object().with("inputs", std::move(inputs)));
  for (const auto& [name, mismatch] : mismatches_) {
    if (!used_.contains(name)) throw InputError(mismatch);
  }
}

}  // namespace ordain
