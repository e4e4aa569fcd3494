#include "protocols/cluster/unfinished_text.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "sim/base/text.h"
#include "sim/scenario/protocol.h"

namespace ordain::cluster {
namespace {

const hosting::DeclaredFact* unfinished_fact() {
  static const hosting::DeclaredFact type = hosting::bookkeeping_fact(
      "unfinished_text", {{"old_kind"}, {"kind"}, {"text", hosting::DeclaredField::Type::json}},
      "has written the incomplete text {text}");
  return &type;
}

class NoForbiddenLog final : public PropertyOf<NoForbiddenLog> {
 public:
  static constexpr std::string_view kName = "no_forbidden_log";
  using Kind = UnfinishedText::Kind;

  std::string_view name() const override { return kName; }
  std::vector<const FactType*> facts() const override { return {unfinished_fact()}; }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    auto& earlier = open_[{static_cast<Kind>(event.fact.words[0]), event.node}];
    if (!earlier.empty()) earlier.pop_back();
    const auto kind = static_cast<Kind>(event.fact.words[1]);
    if (kind != Kind::harmless) open_[{kind, event.node}].push_back(event);
  }
  void finish(Report& report) override {
    for (const auto& [key, events] : open_) {
      if (events.empty() || !report.violations().empty()) continue;
      std::string text;
      JsonWriter writer(text);
      hosting::write_word(writer, unfinished_fact()->declared[2], events.front().fact.words[2]);
      if (key.first == Kind::forbidden) {
        report.violated(kName, "an unfinished log line has a forbidden text: " + text,
                        events.front(), "unfinished");
      } else if (key.first == Kind::matching) {
        report.undecided("well_formed", "a server never finished the log line " + text +
                                            ", which matches a pattern; it must end each line "
                                            "with a newline, and flush it");
      } else {
        report.undecided("assertions", "a program never finished the assertion " + text +
                                           "; it must flush each assertion");
      }
    }
  }

 private:
  std::map<std::pair<Kind, NodeId>, std::vector<FactEvent>> open_;  // at most one for each start
};

}  // namespace

void UnfinishedText::update(Kind kind, const std::string& text, Ctx& ctx) {
  if (kind == kind_) return;
  std::string excerpt = shortened(text, 80);
  std::replace(excerpt.begin(), excerpt.end(), '"', '\'');  // a fact's text keeps no double quotes
  const Fact fact{unfinished_fact(),
                  {static_cast<uint64_t>(std::exchange(kind_, kind)), static_cast<uint64_t>(kind),
                   hosting::json_word(Value::string(excerpt))}};
  hosting::report_facts({fact}, ctx);
}

PropertyEntry forbidden_log_property() {
  return {std::string(NoForbiddenLog::kName), "a server must not log a text that its role forbids",
          PropertyKind::always,
          [](const ClusterPlan&) { return std::make_unique<NoForbiddenLog>(); }};
}

}  // namespace ordain::cluster
