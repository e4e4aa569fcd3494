#include "sim/scenario/repro.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/typed_number.h"
#include "sim/run/engine_version.h"

namespace ordain {
namespace {

// What a run itself reports when a node's code throws; no protocol lists it.
constexpr std::string_view kNoException = "no_exception";
constexpr uint64_t kMostMemory = 1 << 20;  // MB

bool is_hex(std::string_view text, size_t digits) {
  return text.size() == digits && text.find_first_not_of("0123456789abcdef") == text.npos;
}

class ReproReader {
 public:
  explicit ReproReader(const Scenario& scenario) : scenario_(scenario) {}

  Repro read() {
    const Value* repro = scenario_.repro();
    if (repro == nullptr || !repro->is(Value::Kind::object)) {
      fail("", "this is not a saved run: it has no \"repro\" object",
           "`ordain run` runs a story or another scenario; save a run with: ordain run SCENARIO "
           "--save-repro FILE");
    }
    Repro out;
    if (const Value* limits = repro->find("limits")) {
      read_limits(*limits, out);
    } else {
      out.digest = text(*repro, "digest");
      if (!is_hex(out.digest, 32)) fail("/digest", "expected a digest", "32 hex digits");
    }
    out.engine = text(*repro, "engine");
    if (repro->find("property") == nullptr) return out;
    out.property = text(*repro, "property");
    const std::string fingerprint = text(*repro, "fingerprint");
    if (!is_hex(fingerprint, 16)) fail("/fingerprint", "expected a fingerprint", "16 hex digits");
    out.fingerprint = parse_u64("0x" + fingerprint);
    return out;
  }

 private:
  void read_limits(const Value& limits, Repro& out) {
    const Value* time = limits.find("time");
    const Value* memory = limits.find("memory_mb");
    const std::optional<Duration> longest = time ? parse_duration(time->text) : std::nullopt;
    const std::optional<uint64_t> most = memory ? parse_count(memory->text) : std::nullopt;
    if (!longest || longest->ns <= 0) fail("/limits/time", "expected a time", "such as \"60s\"");
    if (!most || *most == 0 || *most > kMostMemory) {
      fail("/limits/memory_mb", "expected a size", "1 to " + std::to_string(kMostMemory));
    }
    out.time = *longest;
    out.memory = *most << 20;
  }

  std::string text(const Value& repro, std::string_view key) {
    const Value* value = repro.find(key);
    const std::string place = "/" + std::string(key);
    if (value == nullptr) fail(place, "is missing", "a string");
    if (!value->is(Value::Kind::string)) fail(place, "got " + describe(*value), "a string");
    return value->text;
  }

  [[noreturn]] void fail(const std::string& place, std::string message, std::string allowed) {
    throw InputError(scenario_.source,
                     Problem{"/repro" + place, std::move(message), std::move(allowed), ""});
  }

  const Scenario& scenario_;
};

// A node's failure, such as a crash, may violate a property that its protocol does not list.
bool can_be_expected(const Violation& violation, const Scenario& scenario) {
  if (violation.kind != ViolationKind::node_failure && violation.property != "no_crash")
    return violation.property != kNoException;
  return std::any_of(
      scenario.groups.begin(), scenario.groups.end(),
      [&](const ScenarioGroup& group) { return is_listed(violation.property, group.properties); });
}

Value expectation_of(const RunResult& result, const Scenario& scenario) {
  Value expect = Value::object();
  if (result.violations.empty()) {
    expect.set("verdict", Value::string(std::string(enum_name(result.verdict))));
  } else if (!scenario.expect.violates.empty()) {  // it has decided where the run ends
    expect.set("violates", Value::string(scenario.expect.violates));
  } else if (result.violations.size() == 1 &&
             can_be_expected(result.violations.front(), scenario)) {
    expect.set("violates", Value::string(result.violations.front().property));
  } else {
    expect.set("verdict", Value::string("violation"));
  }
  return expect;
}

}  // namespace

void refuse_newer_engine(const std::string& file, const std::string& engine) {
  if (!is_newer_engine(engine)) return;
  throw InputError(
      file,
      Problem{"", "was saved by a newer version of Ordain (engine " + engine + ")",
              "engine " + std::string(kEngineVersion) + " or older", "upgrade Ordain to open it"});
}

Repro read_repro(const Scenario& scenario) { return ReproReader(scenario).read(); }

const Violation* recurrence(const Repro& repro, const RunResult& result) {
  for (const Violation& violation : result.violations) {
    if (violation.fingerprint == repro.fingerprint) return &violation;
  }
  // A run that has corrupted its process may end it in another way each time.
  const bool may_differ =
      repro.engine != kEngineVersion || (repro.digest.empty() && repro.property == "no_crash");
  for (const Violation& violation : result.violations) {
    if (may_differ && violation.property == repro.property) return &violation;
  }
  return nullptr;
}

Value make_repro(const Scenario& scenario, const RunResult& result, uint64_t fingerprint) {
  Value repro = Value::object();
  if (!result.violations.empty()) {
    const auto same = [&](const Violation& v) { return v.fingerprint == fingerprint; };
    const auto found = std::find_if(result.violations.begin(), result.violations.end(), same);
    const Violation& violation = found != result.violations.end() ? *found : result.violations[0];
    repro.set("property", Value::string(violation.property));
    repro.set("fingerprint", Value::string(hex64(violation.fingerprint)));
  }
  repro.set("digest", Value::string(result.digest.hex()));
  repro.set("engine", Value::string(std::string(kEngineVersion)));
  Value tree = with_known_inputs(scenario.tree);
  tree.erase("reach");  // it describes a campaign, and this is one run
  // A JSON number is exact only up to 2^53 for most readers.
  const bool exact = result.seed < (uint64_t{1} << 53);
  tree.set("seed", exact ? Value::number(std::to_string(result.seed))
                         : Value::string("0x" + hex64(result.seed)));
  tree.set("expect", expectation_of(result, scenario));
  tree.set("repro", std::move(repro));
  return tree;
}

}  // namespace ordain
