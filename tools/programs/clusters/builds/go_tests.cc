#include "tools/programs/clusters/builds/go_tests.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/scenario.h"
#include "tools/files/typed_command.h"
#include "tools/programs/clusters/commands.h"
#include "tools/programs/clusters/placeholders.h"

namespace ordain::clusters {
namespace {

namespace fs = std::filesystem;

// In the build's folder. Its file "folders" lists the folder in which Go has run, and then that of
// each package, after "+" if it has test files, and otherwise after "-". Its file
// "flags" has GOFLAGS, which may come from the command, the environment or `go env -w`.
constexpr const char* kGoTestFolder = ".ordain-go-test";

// As the go command passes them. Later flags override them.
constexpr std::array<const char*, 2> kDefaultGoArguments{"-test.paniconexit0",
                                                         "-test.timeout=10m0s"};

// GOFLAGS applies to every subcommand that knows a flag, and these two would change its output.
// `go env` knows only the first.
constexpr const char* kPlainGoOutput = " -json=false -n=false";

enum class GoFlagUse : uint8_t { list_and_build, build, binary, refused };

struct GoFlag {
  GoFlagUse use;
  bool has_value;
};

// Go passes a flag that it does not know to the binary.
std::optional<GoFlag> find_go_flag(const std::string& name) {
  struct Row {
    GoFlag flag;
    std::string_view names;
  };
  constexpr Row kRows[] = {
      {{GoFlagUse::list_and_build, false}, " race msan asan "},
      {{GoFlagUse::list_and_build, true}, " tags mod modfile overlay "},
      {{GoFlagUse::build, false}, " a buildvcs cover linkshared modcacherw trimpath work x "},
      {{GoFlagUse::build, true},
       " asmflags buildmode compiler covermode coverpkg gccgoflags gcflags installsuffix ldflags p "
       "pgo pkgdir toolexec vet "},
      {{GoFlagUse::binary, false}, " artifacts benchmem failfast fullpath short v "},
      {{GoFlagUse::binary, true},
       " bench benchtime blockprofile blockprofilerate count coverprofile cpu cpuprofile "
       "fuzzminimizetime fuzztime list memprofile memprofilerate mutexprofile mutexprofilefraction "
       "outputdir parallel run shuffle skip timeout trace "},
      {{GoFlagUse::refused, false}, " C c exec fuzz i json n o "}};
  for (const Row& row : kRows) {
    if (row.names.find(' ' + name + ' ') != std::string_view::npos) return row.flag;
  }
  return std::nullopt;
}

NameAndValue parts_of_go_flag(const std::string& word) {
  NameAndValue out(word.substr(word.starts_with("--") ? 2 : 1));
  if (out.name.starts_with("test.")) out.name.erase(0, sizeof "test");
  return out;
}

// Quotes count only around a whole word, and there are no escapes.
std::vector<std::string> words_of_goflags(std::string_view text) {
  std::vector<std::string> out;
  while (!(text = without_blanks(text)).empty()) {
    const size_t start = text.starts_with('"') || text.starts_with('\'') ? 1 : 0;
    const size_t end = std::min(
        start == 1 ? text.find(text.front(), 1) : text.find_first_of(" \t\r\n"), text.size());
    out.emplace_back(text.substr(start, end - start));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return out;
}

// The command's other variables may be secrets, which must stay out of the build's command line.
bool is_variable_of_go_build(const std::string& name) {
  return name.starts_with("CGO_") ||
         is_listed(name, {"GO111MODULE", "GOAMD64", "GOARM64", "GOCACHE", "GOENV", "GOEXPERIMENT",
                          "GOFIPS140", "GOFLAGS", "GOMODCACHE", "GONOPROXY", "GONOSUMDB", "GOPATH",
                          "GOPRIVATE", "GOPROXY", "GOROOT", "GOSUMDB", "GOTOOLCHAIN", "GOWORK"});
}

const CommandTemplate& command_of_job(const ClusterFile& file) { return file.servers[0].command; }

[[noreturn]] void refuse_go_test(const ClusterFile& file, const std::string& message,
                                 const std::string& suggestion) {
  throw mistake_in(command_of_job(file).front(), file, {"", message, "", suggestion});
}

// The templates get the place of the job's program, for error messages.
CommandTemplate literal_templates(const std::vector<std::string>& words, const ClusterFile& file) {
  CommandTemplate out(words.size(), command_of_job(file).front());
  for (size_t i = 0; i < words.size(); ++i) out[i].text = replace_all(words[i], "{{", "{{{{");
  return out;
}

std::string words_for_shell(const std::vector<std::string>& words) {
  std::string out;
  for (const std::string& word : words) out += ' ' + shell_quoted(word);
  return out;
}

std::vector<std::string> names_of_go_tests(const std::string& listing) {
  std::vector<std::string> out;
  std::istringstream lines(listing);
  for (std::string line; std::getline(lines, line);) {
    const bool is_test =
        line.starts_with("Test") || line.starts_with("Example") || line.starts_with("Fuzz");
    if (is_test && line.find(' ') == std::string::npos) out.push_back(line);
  }
  return out;
}

bool is_bench_flag(const std::string& word) { return word.starts_with("-test.bench="); }

bool fails_fast(const std::vector<std::string>& arguments) {
  bool out = false;
  for (const std::string& word : arguments) {
    if (const auto [name, value] = NameAndValue(word); name == "-test.failfast")
      out = is_listed(lower_case(value.value_or("1")), {"1", "t", "true"});
  }
  return out;
}

}  // namespace

std::optional<GoTest> GoTest::of(const ClusterFile& file) {
  if (!file.is_lone_command() || !file.has_procfile_rules) return std::nullopt;
  const Words words = expand(command_of_job(file), file, {file.servers.data(), 1});
  if (words.size() < 2 || fs::path(words[0]).filename() != "go" || words[1] != "test")
    return std::nullopt;
  GoTest out;
  out.go_ = words[0];
  out.arguments_ = {kDefaultGoArguments.begin(), kDefaultGoArguments.end()};
  for (size_t at = 2; at < words.size();) {
    const bool is_flag = words[at].size() > 1 && words[at].front() == '-';
    if (is_listed(words[at], {"-args", "--args", "--"}) || (!is_flag && out.has_ended_packages_)) {
      at += words[at].ends_with("args") && is_flag ? 1 : 0;
      out.arguments_.insert(out.arguments_.end(), words.begin() + static_cast<ptrdiff_t>(at),
                            words.end());
      break;
    }
    if (!is_flag) out.packages_.push_back(words[at]);
    at = is_flag ? out.read_flag(words, at, file) : at + 1;
  }
  if (!file.build_command.empty()) out.require_packages_in_copy(file);
  return out;
}

// The folders beside a build's copy are links (surroundings.h), which Go's "..." skips.
void GoTest::require_packages_in_copy(const ClusterFile& file) const {
  std::error_code ignored;
  const bool is_module = fs::exists(fs::path(file.folder) / "go.mod", ignored);
  for (const std::string& pattern : packages_) {
    if (pattern != "all" && pattern.find("...") == std::string::npos) continue;
    const bool goes_up = *fs::path(pattern).lexically_normal().begin() == "..";
    if (!goes_up && (is_module || pattern.starts_with("./"))) continue;
    refuse_go_test(file,
                   "after a build line, Go cannot search " + to_json(shortened(pattern, 100)) +
                       " for packages outside the Procfile's folder",
                   "write ./..., or move the Procfile to the module's root");
  }
}

// Returns the index of the next word.
size_t GoTest::read_flag(const Words& words, size_t at, const ClusterFile& file) {
  const std::string& word = words[at++];
  auto [name, value] = parts_of_go_flag(word);
  const std::optional<GoFlag> flag = find_go_flag(name);
  has_ended_packages_ = has_ended_packages_ || !packages_.empty() || !flag;
  if (!flag) {
    arguments_.push_back(word);
    if (!value && at < words.size() && !words[at].starts_with('-'))
      arguments_.push_back(words[at++]);
    return at;
  }
  if (flag->use == GoFlagUse::refused) {
    refuse_go_test(file,
                   "Ordain compiles and starts the tests itself, so -" + name + " cannot work",
                   "remove that flag");
  }
  if (flag->has_value && !value) {
    if (at == words.size()) refuse_go_test(file, "the flag -" + name + " has no value", "add one");
    value = words[at++];
  }
  if (name == "mod" && value == "mod") value = "readonly";  // Go must not edit the project's go.mod
  const std::string rest = name + (value ? '=' + *value : "");
  if (flag->use == GoFlagUse::list_and_build) list_flags_.push_back('-' + rest);
  if (flag->use != GoFlagUse::binary) build_flags_.push_back('-' + rest);
  if (flag->use == GoFlagUse::binary) arguments_.push_back("-test." + rest);
  if (name == "coverprofile") build_flags_.emplace_back("-cover");
  if (name == "run") pattern_ = value.value_or("");
  needs_tests_ = needs_tests_ && name != "bench" && name != "list";
  return at;
}

// The script has no test flags, so all patterns share one build. Go runs in the project itself,
// where it finds the whole module, unless an earlier build line may have changed the copy. It also
// compiles the packages without tests, as `go test` does.
std::string GoTest::build_script(const ClusterFile& file) const {
  const Node job{file.servers.data(), 1};
  std::string out = "set -e\n";
  for (const auto& [name, value] : job.role->environment) {
    if (is_variable_of_go_build(name) && !file.dot_env.contains(name))
      out += "export " + shell_quoted(name + '=' + expand(value, file, job)) + '\n';
  }
  Words files;  // a list of files stands for one package
  for (const std::string& word : packages_) {
    if (word.ends_with(".go")) files.push_back(fs::path(word).filename());
  }
  const std::string go = shell_quoted(
      go_.find('/') == std::string::npos ? go_ : (fs::path(file.folder) / go_).string());
  out += std::string("out=$PWD/") + kGoTestFolder + " number=0\n";
  if (file.build_command.empty()) out += "cd " + shell_quoted(file.folder) + '\n';
  out += "flags=$(" + go + " env -json=false GOFLAGS)\n" +
         R"(case $flags in *-mod=mod*) export GOFLAGS="$flags -mod=readonly"; esac)" + '\n';
  return out + R"(mkdir -p "$out"; printf '%s\n' "$flags" >"$out/flags"; pwd >"$out/folders")" +
         '\n' + go + " list" + kPlainGoOutput +
         " -f '{{if or .TestGoFiles .XTestGoFiles}}+{{else}}-{{end}}{{.Dir}}'" +
         words_for_shell(list_flags_) + words_for_shell(packages_) + R"( >>"$out/folders")" + '\n' +
         R"(tail -n +2 "$out/folders" | while IFS= read -r line; do number=$((number + 1)))" +
         '\n' + R"(cd "${line#?}"; )" + go + R"( test -c -o "$out/$number-${line##*/}.test")" +
         kPlainGoOutput + words_for_shell(build_flags_) + words_for_shell(files) + "\ndone";
}

void GoTest::add_build(ClusterFile& file) const {
  absolute_command({command_of_job(file).front()}, file, {file.servers.data(), 1});
  const std::string earlier = file.build_command.empty() ? "" : "\"$@\" || exit\n";
  CommandTemplate build = literal_templates({"sh", "-c", earlier + build_script(file), "sh"}, file);
  build.insert(build.end(), file.build_command.begin(), file.build_command.end());
  file.build_command = std::move(build);
}

// Go itself has applied the build flags, and has refused malformed words. The other flags may be
// meant for its other subcommands.
std::string GoTest::read_goflags(const ClusterFile& file) {
  std::string text;
  std::getline(std::ifstream(fs::path(file.folder) / kGoTestFolder / "flags"), text, '\0');
  GoTest inherited;
  for (const std::string& word : words_of_goflags(text)) {
    if (!word.starts_with('-')) continue;
    const std::string name = parts_of_go_flag(word).name;
    const std::optional<GoFlag> flag = find_go_flag(name);
    if (flag && flag->use == GoFlagUse::binary) inherited.read_flag({word}, 0, file);
    if (name == "exec" || name == "fuzz") {  // the others do not change what is tested
      refuse_go_test(file,
                     "Ordain starts the tests itself, so -" + name + " in GOFLAGS cannot work",
                     "remove that flag");
    }
    if (flag && flag->use == GoFlagUse::refused) {
      file.warn({"Ordain starts the tests itself, so it ignores -" + name + " in GOFLAGS"});
    }
  }
  const bool has_pattern = std::ranges::any_of(
      arguments_, [](const std::string& word) { return word.starts_with("-test.run="); });
  if (!has_pattern) pattern_ = inherited.pattern_;
  needs_tests_ = needs_tests_ && inherited.needs_tests_;
  arguments_.insert(arguments_.begin() + kDefaultGoArguments.size(), inherited.arguments_.begin(),
                    inherited.arguments_.end());
  return join(inherited.arguments_, " ");
}

// Each package has its own timeout, which does not cover its TestMain. The go command kills a
// binary one minute after that timeout, unless it runs benchmarks.
std::optional<Duration> GoTest::fit_time_limit(ClusterFile& file) const {
  if (!file.has_default_time_limit) return std::nullopt;
  Duration& limit = file.defaults.time_limit;
  std::string timeout;
  for (size_t i = 0; i < arguments_.size(); ++i) {
    const auto [name, value] = NameAndValue(arguments_[i]);
    if (name == "-test.timeout" && (value || i + 1 < arguments_.size()))
      timeout = value ? *value : arguments_[i + 1];
    if (name == "-test.bench") return limit;
  }
  const std::optional<Duration> of_package = parse_duration(timeout);
  if (!of_package || of_package->ns <= 0) return limit;  // "0" has no unit
  const Duration needed =
      (std::min(*of_package, kMaxDuration) + seconds(60)) * std::ssize(built_binaries(file));
  limit = std::clamp(needed, limit, kMaxDuration);
  return needed > limit ? std::optional(limit) : std::nullopt;
}

std::vector<GoTest::Binary> GoTest::built_binaries(const ClusterFile& file) {
  std::ifstream folders(fs::path(file.folder) / kGoTestFolder / "folders");
  std::string top;
  std::getline(folders, top);
  std::vector<Binary> out;
  std::string line;
  for (size_t number = 1; std::getline(folders, line); ++number) {
    if (!line.starts_with('+')) continue;
    const fs::path folder = line.substr(1), relative = folder.lexically_relative(top);
    std::error_code ignored;
    // A package of Go's own, or of a dependency, is not among the project's surroundings.
    const bool is_in_project = fs::is_directory(fs::path(file.project) / relative, ignored);
    out.push_back({std::string("./") + kGoTestFolder + '/' + std::to_string(number) + '-' +
                       folder.filename().string() + ".test",
                   is_in_project ? relative : folder});
  }
  return out;
}

// One binary is the node's first process, which a debugger opens. Of several, those that have
// failed are named again at the end, because only that tells apart the failures without a test.
void GoTest::set_command(ClusterFile& file, const std::vector<Binary>& binaries,
                         const Words& arguments) const {
  Words words{binaries.front().path};
  file.start_folder = binaries.front().folder;
  if (binaries.size() > 1) {
    const bool stops = stops_at_failure_ || fails_fast(arguments);
    std::string script = stops ? "top=$PWD\n" : "top=$PWD status=0 failed=\n";
    for (const auto& [path, folder] : binaries) {
      script += "(cd -- " + shell_quoted(folder) + R"( && exec "$top"/)" + shell_quoted(path) +
                R"( "$@") || { status=$?; echo FAIL )" + shell_quoted(folder) +
                (stops ? "; exit $status" : "; failed=$failed\\ " + shell_quoted(folder)) + "; }\n";
    }
    if (!stops) script += R"([ $status = 0 ] || echo "failed packages:$failed"; exit $status)";
    words = {"/bin/sh", "-c", script, "sh"};
    file.start_folder.clear();
  }
  words.insert(words.end(), arguments.begin(), arguments.end());
  file.servers[0].command = literal_templates(words, file);
}

// The binary answers inside the simulation, because its TestMain may have any effect. That may also
// hide the list of tests, so only Go's own warning shows that there is none.
bool GoTest::may_select_test(const Binary& binary, ClusterFile file, const JobRunner& run,
                             Words& all_tests) const {
  const auto output_with = [&](Words flags) {
    flags.insert(flags.end(), arguments_.begin(), arguments_.end());
    std::erase_if(flags, is_bench_flag);  // it would silence the warning
    set_command(file, {binary}, flags);
    return run(file, "");
  };
  const std::optional<std::string> listing = output_with({"-test.list=."});
  if (!listing) return true;  // the runs will show why it fails
  const Words tests = names_of_go_tests(*listing);
  all_tests.insert(all_tests.end(), tests.begin(), tests.end());
  if (pattern_.empty() && !tests.empty()) return true;
  // Subtests exist only while their parent runs.
  if (!pattern_.empty() && pattern_.find('/') == std::string::npos) {
    const std::optional<std::string> selected = output_with({"-test.list=" + pattern_});
    if (!selected) return false;  // the pattern is no regular expression
    if (!names_of_go_tests(*selected).empty()) return true;
  }
  // A test may start its own binary, which then prints a second result.
  const std::string output = output_with({}).value_or("");
  return output.find("testing: warning: no tests to run\n") == std::string::npos ||
         output.find("PASS\n") != output.rfind("PASS\n");
}

// Go reports a skipped test only with -v. That flag would bury a failure among the passing tests,
// so it is added only if a trial has skipped them all.
GoTest::Words GoTest::arguments_that_show_skips(const std::vector<Binary>& binaries,
                                                ClusterFile file, const JobRunner& run) const {
  constexpr std::string_view kPassed = "--- PASS: ";
  if (!needs_tests_ || is_listed("-test.v", arguments_)) return arguments_;
  Words verbose = arguments_;
  verbose.insert(verbose.begin() + kDefaultGoArguments.size(), "-test.v");
  set_command(file, binaries, verbose);
  const std::string output = run(file, kPassed).value_or("");
  const bool skips_all =
      output.find(kPassed) == output.npos && output.find("--- SKIP: ") != output.npos;
  return skips_all ? verbose : arguments_;
}

void GoTest::replace_command(ClusterFile& file, const JobRunner& run) const {
  const std::vector<Binary> binaries = built_binaries(file);
  const bool has_bench_flag = std::ranges::any_of(arguments_, is_bench_flag);
  const auto may_run_benchmark = [&](const Binary& binary) {
    constexpr std::string_view kHeading = "goos: ";  // Go prints it before the first benchmark
    ClusterFile trial = file;
    set_command(trial, {binary}, arguments_);
    const std::string output = run(trial, kHeading).value_or("");
    return output.find(kHeading) != output.npos || output.find("PASS\n") == output.npos;
  };
  if (!needs_tests_ && has_bench_flag && std::ranges::none_of(binaries, may_run_benchmark)) {
    GoTest without_benchmarks = *this;
    without_benchmarks.needs_tests_ = true;
    return without_benchmarks.replace_command(file, run);
  }
  Words all_tests;
  for (const Binary& binary : binaries) {
    if (!needs_tests_ || may_select_test(binary, file, run, all_tests))
      return set_command(file, binaries, arguments_that_show_skips(binaries, file, run));
  }
  if (binaries.empty() || pattern_.empty()) {
    refuse_go_test(
        file, "Go finds no test in " + (packages_.empty() ? "this folder" : join(packages_, " ")),
        "run the command in a package's folder, or name the packages, such as ./...");
  }
  std::string advice = did_you_mean(pattern_, all_tests);
  if (advice.empty() && !all_tests.empty())
    advice = "the tests are " + shortened(join(all_tests, ", "), 400);
  refuse_go_test(file,
                 "the pattern " + to_json(shortened(pattern_, 100)) + " of -run selects no test" +
                     (has_bench_flag ? ", and -bench selects no benchmark" : ""),
                 advice);
}

}  // namespace ordain::clusters
