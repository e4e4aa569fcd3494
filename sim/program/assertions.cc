#include "sim/program/assertions.h"

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/node_error.h"
#include "sim/core/node_undecided.h"
#include "sim/program/declared_fact.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/protocol.h"

namespace ordain::hosting {
namespace {

constexpr const char* kAssertions = "assertions";
constexpr size_t kMostAssertionProbes = 20'000, kQuotedRecordBytes = 300;

const DeclaredFact* assertion_fact() {
  static const DeclaredFact type = bookkeeping_fact(
      "assertion",
      {{"message", DeclaredField::Type::json}, {"reached", DeclaredField::Type::boolean}},
      "has the assertion {message} (reached: {reached})");
  return &type;
}

// A probe's name is the assertion's message in quotes, so it is never that of another property.
class AssertionProbes final : public PropertyOf<AssertionProbes> {
 public:
  std::string_view name() const override { return kAssertions; }
  std::vector<const FactType*> facts() const override { return {assertion_fact()}; }
  void on_fact(const FactEvent& event, Report& report) override {
    std::string probe;
    JsonWriter writer(probe);
    write_word(writer, assertion_fact()->declared[0], event.fact.words[0]);
    event.fact.words[1] != 0 ? report.probe(probe) : report.declare_probe(probe);
  }
};

// Returns the text of an object's member, or "". The SDKs write NaN and invalid UTF-8 into the
// details, so a JSON parser would reject the whole assertion.
std::string_view raw_member(std::string_view object, const std::string& key) {
  JsonNesting nesting;
  const std::string quoted = '"' + key + '"';
  for (size_t at = 0, begin = 1; at < object.size(); ++at) {
    const bool ends =
        nesting.depth == 1 && !nesting.in_string && (object[at] == ',' || object[at] == '}');
    nesting.take(object[at]);
    if (!ends) continue;
    const std::string_view member = without_blanks(object.substr(begin, at - begin));
    if (member.starts_with(quoted)) return without_blanks(member.substr(member.find(':') + 1));
    begin = at + 1;
  }
  return "";
}

std::string text_member(std::string_view object, const std::string& key) {
  const std::string_view raw = raw_member(object, key);
  try {
    return raw.empty() ? "" : read_json(raw, "").text;
  } catch (const InputError&) {
    return std::string(raw);
  }
}

std::string quoted_part(std::string_view text) {
  return shortened(std::string(without_blanks(text)), kQuotedRecordBytes);
}

[[noreturn]] void refuse_record(const std::string& node, const std::string& why,
                                std::string_view text) {
  throw NodeUndecided(node + " wrote an assertion that cannot be read: " + why + "\n  " +
                      quoted_part(text));
}

// Returns the assertion's place in the source and its details, each after a line break.
std::string circumstances(std::string_view assertion) {
  const std::string_view place = raw_member(assertion, "location"),
                         details = raw_member(assertion, "details");
  const std::string file = text_member(place, "file"), line = text_member(place, "begin_line");
  std::string out;
  if (!file.empty()) out += "\n  at " + quoted_part(line.empty() ? file : file + ':' + line);
  if (!details.empty() && details != "null" && details != "{}")
    out += "\n  details: " + quoted_part(details);
  return out;
}

}  // namespace

void JsonNesting::take(char c) {
  if (std::exchange(is_escaped, false)) return;
  is_escaped = in_string && c == '\\';
  if (c == '"') in_string = !in_string;
  if (in_string) return;
  if (c == '{' || c == '[') ++depth;
  if (c == '}' || c == ']') --depth;
}

// A record ends with its last brace: some SDKs write the line break separately, so another thread's
// record or a kill may come first.
AssertionReader::Records AssertionReader::take(std::string_view text, const std::string& node,
                                               const Excuse& excuse) {
  Records out;
  for (const char c : text) {
    nesting_.take(c);
    partial_ += c;
    if (c != '\n' && (c != '}' || nesting_.depth != 0 || nesting_.in_string)) continue;
    nesting_ = {};
    read_record(std::string(without_blanks(std::exchange(partial_, {}))), node, excuse, out);
  }
  return out;
}

void AssertionReader::read_record(const std::string& text, const std::string& node,
                                  const Excuse& excuse, Records& out) {
  const std::string_view assertion = raw_member(text, "antithesis_assert");
  if (assertion.empty()) {
    if (text.find("\"antithesis_assert\"") != std::string::npos) {
      refuse_record(node, "it must be one JSON object on one line", text);
    }
    const bool is_internal = !raw_member(text, "antithesis_sdk").empty() ||
                             !raw_member(text, "antithesis_guidance").empty();
    if (!text.empty() && !is_internal) out.events.push_back(text);
    return;
  }
  const auto flag = [&](const std::string& key) {
    const std::string_view value = raw_member(assertion, key);
    if (value != "true" && value != "false")
      refuse_record(node, to_json(key) + " must be true or false", text);
    return value == "true";
  };
  const std::string type = text_member(assertion, "assert_type"),
                    message = text_member(assertion, "message");
  const bool has_condition = type == "always" || type == "sometimes";
  if (!has_condition && type != "reachability") {
    refuse_record(node, "\"assert_type\" must be always, sometimes or reachability", text);
  }
  const bool hit = flag("hit"), must_hit = flag("must_hit");
  const bool holds = hit && (has_condition ? flag("condition") : must_hit);
  if (hit && !holds && type != "sometimes") {
    const char* verb = has_condition ? " failed its assertion " : " reached the unreachable ";
    if (only_logs_failures || (excuse && excuse(message)))
      return out.events.push_back(node + verb + to_json(quoted_part(message)));
    throw NodeError(kAssertions,
                    node + verb + to_json(quoted_part(message)) + circumstances(assertion),
                    message);
  }
  if (holds && type == "always" && !only_logs_failures) out.has_held = true;
  if ((!must_hit && type != "sometimes") || reported_.size() == kMostAssertionProbes) return;
  const uint64_t word = json_word(Value::string(message));
  if (reported_.emplace(word, holds).second)
    out.probes.push_back({assertion_fact(), {word, holds ? 1U : 0U}});
}

// An empty line follows the announcement.
bool AssertionReader::is_announcement(std::string_view line) {
  if (std::exchange(has_announced_, false) && line.empty()) return true;
  has_announced_ = line.starts_with("Assertion output will be sent to: ");
  return has_announced_;
}

PropertyEntry assertion_property() {
  return {kAssertions, "a program's own assertions, made with an Antithesis SDK, must hold",
          PropertyKind::always,
          [](const ClusterPlan&) { return std::make_unique<AssertionProbes>(); }};
}

}  // namespace ordain::hosting
