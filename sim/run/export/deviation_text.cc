#include "sim/run/export/deviation_text.h"

#include <span>

#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/run_values.h"
#include "sim/run/export/value_diff.h"

namespace ordain {
namespace {

// Returns "entries.0.term", as a story's lie names the field.
std::string lie_path(std::span<const ValueStep> path) {
  std::vector<std::string> parts;
  for (const ValueStep& step : path)
    parts.push_back(step.key ? std::string(step.key.escaped()) : std::to_string(step.index));
  return join(parts, ".");
}

std::string difference_phrase(const ValueDifference& field, const Names& names) {
  constexpr size_t kLongestValue = 60;
  const auto text_of = [&](ValueRef value) -> std::string {
    if (value.is_none()) return value ? "none" : "absent";
    if (value.is(ValueFormat::key)) return with_story_words('k' + value.text(), names.groups());
    const std::string text = print_value(value, 2 * kLongestValue);
    return with_generated_names(shortened_values(text, kLongestValue), names.groups());
  };
  const std::string name = field.path.empty() ? "value" : lie_path(field.path);
  return name + (field.after ? "=" : " is ") + text_of(field.after) +
         " (truth: " + text_of(field.before) + ")";
}

std::string differences_phrase(const TraceEvent& event, const Names& names) {
  constexpr size_t kMostListed = 4;
  const Deviation& lie = event.payload.as<Deviation>();
  if (lie.told == lie.truth) return "it restores the true values";
  std::vector<std::string> parts;
  if (lie.told.name() != lie.truth.name())
    parts.push_back("it replaces " + std::string(lie.truth.name()));
  std::string forgery;
  const GroupNames inside = names.inside(event.channel);
  const ValueTree truth = ValueTree::of(lie.truth, &inside),
                  told = ValueTree::of(lie.told, &inside);
  for (const ValueDifference& field : diff_values(truth.root(), told.root(), DiffGrain::leaves)) {
    if (field.after.name() == "forged" && !field.before && forgery.empty()) {  // see signed.h
      const std::string owner = lie_path(std::span(field.path).first(field.path.size() - 1));
      forgery = "; the signature" + (owner.empty() ? "" : " on " + owner) + " is invalid";
    } else {
      parts.push_back(difference_phrase(field, names));
    }
  }
  if (parts.empty()) return "it changes a part that is not printed" + forgery;
  if (parts.size() > kMostListed + 1) {
    const size_t others = parts.size() - kMostListed;
    parts.resize(kMostListed);
    parts.push_back("and " + count(others, "more field"));
  }
  return single_line(join(parts, ", ") + forgery);
}

std::string tolerance_phrase(const TraceEvent& begin) {
  if (begin.a <= begin.b) return "";
  return ", but this cluster tolerates " +
         (begin.b == 0 ? "no such server" : "only " + count(begin.b, "such server"));
}

std::string twins_phrase(const TraceEvent& begin, const Names& names) {
  if (!begin.note || begin.note->sides.empty()) return "";
  const auto list = [&](const std::vector<NodeId>& peers) {
    return peers.empty() ? "no node" : node_list(peers, names, ", ");
  };
  return "; it shows itself to " + list(begin.note->sides.front()) + " and a twin to " +
         list(begin.note->sides.back());
}

}  // namespace

const Deviation* deviation_of(const TraceEvent& event) {
  return event.payload.is<Deviation>() ? &event.payload.as<Deviation>() : nullptr;
}

bool is_deviation(const TraceEvent& event, DeviationKind kind) {
  return event.kind == EventKind::byzantine && event.detail == static_cast<uint8_t>(kind);
}

std::string deviation_sentence(const TraceEvent& event, const Names& names,
                               const std::vector<NodeId>& receivers) {
  const Deviation& deviation = event.payload.as<Deviation>();
  const std::string node = names.node(event.node);
  const std::string type = single_line((deviation.told ? deviation.told : deviation.truth).name());
  std::string peers = node_list(receivers, names, ", ");
  if (peers.empty() && event.peer.valid()) peers = names.node(event.peer);
  const std::string changes =
      deviation.told && deviation.truth ? ": " + differences_phrase(event, names) : "";
  switch (deviation.kind) {
    case DeviationKind::begins:
      return node + " becomes Byzantine" + tolerance_phrase(event) + twins_phrase(event, names);
    case DeviationKind::forks:
      return node + " starts a twin: a second copy that uses its name";
    case DeviationKind::restarts:
      return node + " starts a twin that uses its name and remembers nothing";
    case DeviationKind::diverts:
      return node + " passes " + type + (peers.empty() ? "" : " from " + peers) +
             " only to its twin";
    case DeviationKind::silenced:
      return node + "'s code fails, and that copy of it stops";
    case DeviationKind::omits:
      return node + " withholds " + type + " from " + peers;
    case DeviationKind::lies:
      return node + " lies to " + peers + " in " + type + changes;
    case DeviationKind::equivocates:
      return node + "'s twin sends " + type + " to " + peers + changes;
    case DeviationKind::replays:
      break;
  }
  const auto is_signer = [&](const Payload& message) {
    const ValueTree fields = message_tree(message, event.channel, names, JsonUse::data);
    return fields.root().member("signed_by").text() == node;
  };
  if (deviation.truth && is_signer(deviation.told) && !is_signer(deviation.truth))
    return node + " signs another node's " + type + " and sends it to " + peers + changes;
  return node + " replays an earlier " + type + " to " + peers + changes;
}

}  // namespace ordain
