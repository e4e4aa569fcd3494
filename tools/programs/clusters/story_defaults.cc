#include "tools/programs/clusters/story_defaults.h"

#include "tools/programs/harness_flags.h"

namespace ordain::clusters {

void complete_cluster_story(const programs::ClusterDefaults& file, Value& story) {
  Value test = programs::tree_without_faults(file);
  for (const char* key : {"faults_end", "aim_from", "leader_share"})  // they serve a test's faults
    test.find("config")->erase(key);
  if (story.find("nodes") == nullptr) story.set("nodes", *test.find("nodes"));
  if (Value* liveness = story.find("liveness"); liveness != nullptr && liveness->flag)
    *liveness = *test.find("liveness");
  // A sampled power loss would hide a missing sync from about half of the story's runs.
  for (Value& entry : story.find("events")->items) {
    const auto has = [&](const char* key) { return entry.find(key) != nullptr; };
    if (has("crash") && !has("loss_seed") && !has("crash_point"))
      entry.set("loss_seed", Value::number(1));
  }
  for (const char* key : {"config", "network"}) {
    const Value& usual = *test.find(key);
    Value& own = story.find(key) != nullptr ? *story.find(key) : story.set(key, Value::object());
    for (size_t i = 0; i < usual.keys.size() && own.is(Value::Kind::object); ++i) {
      if (own.find(usual.keys[i].name) == nullptr) own.set(usual.keys[i].name, usual.items[i]);
    }
  }
}

}  // namespace ordain::clusters
