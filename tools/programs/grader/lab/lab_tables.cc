#include "tools/programs/grader/lab/lab_tables.h"

#include "sim/scenario/field_table.h"

namespace ordain::grader {
namespace {

constexpr int64_t kMostSeeds = 10'000;

// Returns a field that `read` decodes into a member.
template <class Struct, class Member, class Read>
Field decoded_field(const char* key, Member Struct::*member, Read read, const char* about) {
  Field out;
  out.key = key;
  out.about = about;
  out.read = [member, read](const At& at, void* object, const Limits&, Reading& reading) {
    read(at, static_cast<Struct*>(object)->*member, reading);
  };
  return out;
}

// Returns a field that is read later, as a part of the scenarios that use it.
Field declaration_field(const char* key) {
  Field out;
  out.key = key;
  out.read = [](const At&, void*, const Limits&, Reading&) {};
  return out;
}

void read_seeds(const At& at, std::vector<uint64_t>& out, Reading& reading) {
  if (at.value.is(Value::Kind::array)) {
    return Codec<std::vector<uint64_t>>::read(at, out, {}, reading);
  }
  uint32_t last = 0;
  Codec<uint32_t>::read(at, last, {0, kMostSeeds}, reading);
  for (uint64_t seed = 1; seed <= last; ++seed) out.push_back(seed);
}

template <class T>
void read_by_name(const At& at, std::map<std::string, T>& out, Reading& reading) {
  if (!at.value.is(Value::Kind::object)) return reading.expected(at, "an object");
  for (size_t i = 0; i < at.value.keys.size(); ++i) {
    T& entry = out[at.value.keys[i].name];
    if constexpr (std::is_same_v<T, RuleText>) {
      Table<RuleText>("rule")
          .field("title", &RuleText::title, "the rule's name in the paper")
          .field("source", &RuleText::source, "the paper and its section")
          .field("hint", &RuleText::hint, "what a student should check")
          .read(at.key(i), &entry, reading);
    } else {
      Codec<T>::read(at.key(i), entry, {}, reading);
    }
  }
}

auto test_limits_table() {
  return Table<TestLimits>("limits")
      .field("events", &TestLimits::events, "the most events in a run")
      .at_least(1)
      .at_most(kMaxEvents)
      .inlined(&TestLimits::others, *hosting::maximums_table())
      .share();
}

auto search_table() {
  return Table<SearchTask>("search")
      .field("events", &SearchTask::events, "the events of all runs with visible seeds")
      .at_most(kMaxEvents)
      .field("hidden_events", &SearchTask::hidden_events, "the same for seeds from the secret")
      .at_most(kMaxEvents)
      .field("strategy", &SearchTask::strategy, "a strategy of `fuzz`")
      .field(decoded_field("each_run", &SearchTask::each_run, read_by_name<uint64_t>,
                           "the fewest reports of each fact in every run"))
      .share();
}

template <class Task>
Table<Task> answer_table(const char* name) {
  return Table<Task>(name)
      .field("scenario", &AnswerLimits::scenario, "the scenario from which an answer starts")
      .required()
      .field("allow", &AnswerLimits::allow, "further settings that an answer may change")
      .field("max_nodes", &AnswerLimits::max_nodes, "the most servers in an answer")
      .at_least(1)
      .field("max_duration", &AnswerLimits::max_duration, "the longest duration of an answer")
      .at_least(0);
}

auto expose_table() {
  return answer_table<ExposeTask>("expose")
      .field("mutant", &ExposeTask::mutant, "the mutant to expose")
      .required()
      .field("answer", &ExposeTask::answer, "the student's scenario file")
      .required()
      .field("violates", &ExposeTask::violates, "the property to violate; default: any")
      .field("max_faults", &ExposeTask::max_faults, "the most faults up to the violation")
      .share();
}

auto catch_table() {
  return answer_table<CatchTask>("catch")
      .field("mutants", &CatchTask::mutants, "the mutants to catch")
      .required()
      .field("hidden", &CatchTask::hidden, "how many of the mutants the secret picks")
      .field("answers", &CatchTask::answers, "the folder with the student's scenarios")
      .required()
      .field("max_scenarios", &CatchTask::max_scenarios, "the most scenarios in that folder")
      .at_least(1)
      .share();
}

auto lab_driver_table() {
  return Table<LabDriver>("driver")
      .field("program", &LabDriver::program, "a Python file or an executable")
      .required()
      .field("files", &LabDriver::files, "its further modules and data")
      .field(declaration_field("facts"))
      .field(declaration_field("rules"))
      .field(declaration_field("actions"))
      .share();
}

auto lab_test_table() {
  return Table<LabTest>("test")
      .field("name", &LabTest::name, "a name that no other test has")
      .required()
      .field("part", &LabTest::part, "the part of the lab, for --part")
      .field(
          decoded_field("points", &LabTest::points, hosting::read_hundredths, "the test's points"))
      .required()
      .field("scenario", &LabTest::scenario_file, "the scenario in which the program runs")
      .field("cluster", &LabTest::cluster, "the cluster file in which the program runs")
      .field("nemesis", &LabTest::nemesis, "the faults, instead of the cluster file's")
      .field("set", &LabTest::settings, "changes to the scenario, as for --set")
      .field(decoded_field("seeds", &LabTest::seeds, read_seeds, "N for seeds 1 to N, or a list"))
      .field("hidden_seeds", &LabTest::hidden_seeds, "the number of seeds from the secret")
      .at_most(kMostSeeds)
      .maybe_object("search", &LabTest::search, search_table(), "a budget for fuzzing")
      .field("visibility", &LabTest::visibility, "when a student sees the result")
      .field("needs", &LabTest::needs, "earlier tests that must pass")
      .object("progress", &LabTest::progress, hosting::minimums_table(), "minimums for every run")
      .object("limits", &LabTest::limits, test_limits_table(), "maximums for every run")
      .field(decoded_field("hints", &LabTest::hints, read_by_name<std::string>,
                           "this test's own hints, by rule"))
      .maybe_object("expose", &LabTest::expose, expose_table(), "a mutant to expose")
      .maybe_object("catch", &LabTest::catches, catch_table(), "mutants to catch")
      .share();
}

}  // namespace

void read_lab_keys(const At& root, Lab& lab, Reading& reading) {
  Table<Lab>("lab")
      .field("lab", &Lab::format, "the version of the format, which is 1")
      .required()
      .at_least(1)
      .at_most(1)
      .field("name", &Lab::name, "a short name, such as \"raft\"")
      .required()
      .field("title", &Lab::title, "the name in reports")
      .field("student_files", &Lab::student_files, "the source files that students hand in")
      .field("given_files", &Lab::given_files, "further files that the grader supplies")
      .field("engine", &Lab::engine, "the engine version for which the lab was made")
      .field("language", &Lab::language, "the students' language")
      .field(decoded_field("versions", &Lab::versions, read_by_name<std::string>,
                           R"(the languages' versions, such as {"python": "3.11"})"))
      .field("build", &Lab::build, R"(a command, such as ["javac", "*.java"])")
      .field("run", &Lab::run, R"(a command, such as ["java", "-cp", ".", "Node"])")
      .field("packages", &Lab::packages, "the packages that Gradescope installs with apt")
      .field(decoded_field("rules", &Lab::rules, read_by_name<RuleText>, "the rules' wording"))
      .field(declaration_field("facts"))
      .field(declaration_field("invariants"))
      .field(declaration_field("stories"))
      .maybe_object("driver", &Lab::driver, lab_driver_table(), "the teacher's own workload")
      .objects("tests", &Lab::tests, lab_test_table(), "the list of tests")
      .required()
      .read(root, &lab, reading);
}

}  // namespace ordain::grader
