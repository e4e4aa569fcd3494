// Each node's latest request, with its result.
#include "sim/core/group_names.h"
#include "sim/run/export/event_text.h"
#include "sim/story/story_director.h"
#include "tools/explorer/answers.h"

namespace ordain::explorer {
namespace {

void write_action_request(const StoryProgress::Request& request, const StoryEntry& entry,
                          const World& world, JsonWriter& out) {
  constexpr size_t kMostItems = 200;
  const StorySpec& story = *world.story()->spec;
  const ActionResult& result = request.result;
  out.field("text", entry.text);
  if (request.to.valid()) out.field("to", story_server_name(world.groups(), request.to));
  if (!request.end) return;
  out.field("ok", result.status == entry.success);
  const bool has_items = !result.named.empty() && world.groups().subject() == TestSubject::protocol;
  out.field("result", has_items ? result.status : result_text(story, entry, result));
  if (result.server.valid()) out.field("server", story_server_name(world.groups(), result.server));
  if (!has_items) return;
  std::vector<std::string> items;
  for (const auto& [name, value] : result.named) {
    if (items.size() == kMostItems) break;
    items.push_back(name + " = " +
                    std::string(story.words.translate(value ? std::to_string(*value) : "null")));
  }
  out.field("items", items);
}

void write_workload_request(const StoryProgress::Request& request, const Groups& groups,
                            JsonWriter& out) {
  const OpPhase phase = request.completed.phase;
  const bool is_ok = phase == OpPhase::ok;
  const Function function = request.invoked.function;
  const bool has_read =
      is_ok && (function == Function::get || function == Function::read) && !request.invoked.body;
  const OpEvent& shown = is_ok && !has_read ? request.completed : request.invoked;
  out.field("text", with_story_words(operation_text(shown), groups));
  if (!request.end) return;
  out.field("ok", is_ok);
  if (has_read) {
    const OpEvent& read = request.completed;
    return out.field(
        "result", with_story_words(read.has_value ? std::to_string(read.value) : "null", groups));
  }
  out.field("result", phase == OpPhase::indeterminate ? kNoResponse : enum_name(phase));
}

}  // namespace

void write_requests(const World& world, JsonWriter& out) {
  if (world.story() == nullptr) return;
  out.key("requests");
  out.begin_array();
  for (const auto& [node, request] : world.story()->requests) {
    out.begin_object();
    out.field("node", node);
    out.field("since_ns", request.since);
    if (request.end) out.field("end_ns", *request.end);
    if (request.entry) {
      write_action_request(request, world.story()->spec->entries[*request.entry], world, out);
    } else {
      write_workload_request(request, world.groups(), out);
    }
    out.end_object();
  }
  out.end_array();
}

}  // namespace ordain::explorer
