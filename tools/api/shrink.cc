#include <ordain/fuzz.h>

#include "sim/base/text.h"
#include "sim/explore/repeated_runs.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/repro_origin.h"
#include "tools/api/save_failures.h"
#include "tools/files/file_kinds.h"
#include "tools/files/path_claims.h"
#include "tools/files/write_repro.h"

namespace ordain::api {

std::string size_text(const StorySize& size) {
  const uint64_t messages = size.message_faults;
  const std::string part =
      messages == 0 ? "" : " (" + count(messages, "lost or duplicated message") + ")";
  return (size.steps > 0 ? count(size.steps, "step") + ", " : "") + count(size.events, "event") +
         ", " + count(size.faults, "injected fault") + part + ", " +
         count(size.operations, "operation") + ", " + count(size.nodes, "node");
}

ShrinkAndSave shrink_and_save(const Registry& registry, const Scenario& failing,
                              const ShrinkOptions& options) {
  const PathClaimScope claims;
  std::optional<OutputFile> file;
  if (!options.save_as.empty()) file.emplace("--out", options.save_as, failing.source);
  if (file && resolved_path(options.save_as) != resolved_path(failing.source)) {
    // A shrunk run also serves as a scenario, such as a lab's answer. save_repro() keeps a copy.
    const bool is_repro = peek_json(options.save_as).find("repro") != nullptr;
    require_kind("--out", options.save_as, is_repro ? FileKind::repro : FileKind::scenario);
  }
  ordain::ShrinkOptions limits;
  limits.max_replays = options.max_replays;
  limits.max_steps = options.max_steps;
  limits.time = options.time;
  limits.jobs = options.jobs;
  limits.stop = options.control.stop;
  limits.progress = [&](const ShrinkProgress& now) {
    // The budget is no total: most searches end long before it, or go on with steps.
    options.control.report({"replays", now.replays, 0, now.pass + ": " + size_text(now.best)});
  };
  const RepeatedRuns repeated;
  ShrinkOutcome out = ordain::shrink(failing, registry, limits);
  if (out.recurs && !unshrunk_tree(out.scenario)) {  // an older repro has it in a second file
    if (const auto found = find_unshrunk(failing.tree, failing.source))
      keep_unshrunk(out.scenario, *found);
  }
  if (!out.recurs || !file) return {std::move(out)};
  // A scenario is named like its file: NAME.shrunk.json holds NAME.
  const std::string file_name = options.save_as.substr(options.save_as.rfind('/') + 1);
  const std::string name = file_name.substr(0, file_name.find('.'));
  if (!name.empty()) out.scenario.set("name", Value::string(name));
  try {
    ordain::save_repro(*file, out.scenario, failing.source, registry, options.control.warn);
  } catch (const InputError& error) {
    return {std::move(out), "", error};
  }
  std::string story;
  if (out.shrunk_story)
    story = save_shrunk_story(file->path(), *out.shrunk_story, failing.source, registry,
                              options.control.warn);
  return {std::move(out), story};
}

ShrinkOutcome shrink(const Registry& registry, const Scenario& failing,
                     const ShrinkOptions& options) {
  ShrinkAndSave done = shrink_and_save(registry, failing, options);
  if (done.error) throw InputError(*done.error);
  return std::move(done.outcome);
}

}  // namespace ordain::api
