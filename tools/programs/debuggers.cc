#include "tools/programs/debuggers.h"

#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <set>
#include <sstream>
#include <stdexcept>

#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "tools/files/debugger_job.h"
#include "tools/files/typed_command.h"
#include "tools/process/search_path.h"
#include "tools/process/temporary_folder.h"

namespace ordain::programs {
namespace {

using runner::ReleasedProcess;

constexpr size_t kMostFrames = 20;

// Reads "#1  handle (...) at node.c:12". Selecting the thread has printed the first frame once
// more.
StackFrames gdb_frames(std::istream& output, const ReleasedProcess& /*process*/) {
  StackFrames out;
  for (std::string line; std::getline(output, line);) {
    if (!line.starts_with('#')) continue;
    if (line.starts_with("#0 ")) out.clear();
    line.erase(0, line.find_first_not_of("#0123456789 "));
    // A template's arguments may contain "()" too.
    line = replace_all(line, " (...)", " ()");
    const size_t arguments = std::min(line.rfind(" ()"), line.size());
    std::string place = line.substr(std::min(arguments + 3, line.size()));
    place.erase(0, place.find(' ', 1) + 1);  // " at " or " from "
    out.push_back({line.substr(0, arguments), place});
  }
  return out;
}

// Reads "1  0x4a1b2c in main.handle", and "at ./node.go:12" on the next line.
StackFrames delve_frames(std::istream& output, const ReleasedProcess& /*process*/) {
  StackFrames out;
  for (std::string line, place; std::getline(output, line);) {
    const size_t in = line.find(" in ", line.find("  0x"));
    if (in == line.npos || !std::getline(output >> std::ws, place)) continue;
    out.push_back({line.substr(in + 4), place.substr(place.find(' ') + 1)});
  }
  return out;
}

// Reads "    handle (node.py:12)" below "Thread 123 (idle)". Python before 3.11 keeps no thread
// ids, so the first thread is the default.
StackFrames py_spy_frames(std::istream& output, const ReleasedProcess& process) {
  StackFrames out;
  bool is_wanted = false, is_named = false;
  for (std::string line; std::getline(output, line);) {
    if (line.starts_with("Thread ")) {
      if (is_named) break;
      is_named = line.starts_with("Thread " + std::to_string(process.virtual_thread) + " ") ||
                 line.starts_with("Thread " + std::to_string(process.thread) + " ");
      is_wanted = is_named || out.empty() || line.find("+gil)") != line.npos;
      if (is_wanted) out.clear();
    }
    const size_t place = line.find(" (");
    if (!is_wanted || !line.starts_with("    ") || place == line.npos) continue;
    line.pop_back();
    out.push_back({line.substr(4, place - 4), line.substr(place + 2)});
  }
  return out;
}

// A debugger's arguments, and the contents of the file that they call {script}.
struct DebuggerUse {
  const char* arguments;
  const char* script = "";
};

struct Debugger {
  const char* name;
  const char* installation;
  DebuggerUse session, stack, all_stacks;
  StackFrames (*read_frames)(std::istream&, const ReleasedProcess&);
};

constexpr Debugger kGdb{
    "gdb",
    "apt install gdb",
    {"-q -iex 'set print thread-events off' -iex 'set pagination off' -iex 'set sysroot /' -iex "
     "{libraries} -p {pid} "
     "-ex 'handle SIGSTOP noprint nopass' -ex 'set scheduler-locking on' "  // for `print f()`
     "-ex 'thread {number}' -ex 'backtrace 20'"},
    {"-nx -batch -iex 'set auto-load off' -iex 'set debuginfod enabled off' "
     "-iex 'set print address off' -iex 'set print frame-arguments presence' -iex 'set sysroot /' "
     "-iex {libraries} -p {pid} "
     "-ex 'thread {number}' -ex 'backtrace 21'"},
    {"-nx -batch -iex 'set auto-load off' -iex 'set debuginfod enabled off' "
     "-iex 'set print address off' -iex 'set print frame-arguments presence' -iex 'set sysroot /' "
     "-iex {libraries} -p {pid} -ex 'thread apply all -ascending -c backtrace 60'"},
    gdb_frames};
constexpr const char* kDelveArguments =
    "attach {pid} --check-go-version=false --allow-non-terminal-interactive --init {script}";
constexpr Debugger kDelve{"dlv",
                          "apt install delve",
                          {kDelveArguments, "thread {tid}\nstack 20\n"},
                          {kDelveArguments, "thread {tid}\nstack 20\n"},
                          {kDelveArguments, "goroutines -with user -t 30\n"},
                          delve_frames};
constexpr Debugger kPySpy{"py-spy",
                          "pip install py-spy",
                          {"dump --nonblocking --locals --pid {pid}"},
                          {"dump --nonblocking --pid {pid}"},
                          {"dump --nonblocking --full-filenames --pid {pid}"},
                          py_spy_frames};
constexpr const Debugger* kDebuggers[] = {&kGdb, &kDelve, &kPySpy};

// A relative entry of PATH could name a file in the tested program's folder.
bool is_installed(const Debugger* debugger) { return find_in_path(debugger->name).is_absolute(); }

// Returns the start of the table of section names in a 64-bit ELF file.
std::string section_names(const std::string& path) {
  constexpr uint64_t kSectionsAt = 0x28, kNamesIndexAt = 0x3E, kSectionSize = 64, kOffsetAt = 0x18;
  std::ifstream file(path, std::ios::binary);
  const auto number_at = [&](uint64_t offset, std::streamsize size) {
    uint64_t number = 0;
    file.seekg(static_cast<std::streamoff>(offset)).read(reinterpret_cast<char*>(&number), size);
    return number;
  };
  const uint64_t section = number_at(kSectionsAt, 8) + kSectionSize * number_at(kNamesIndexAt, 2);
  std::string out(std::min<uint64_t>(number_at(section + kOffsetAt + 8, 8), 8192), '\0');
  file.seekg(static_cast<std::streamoff>(number_at(section + kOffsetAt, 8)));
  file.read(out.data(), std::ssize(out));
  return out;
}

std::string executable_of(const ReleasedProcess& process) {
  return "/proc/" + std::to_string(process.id) + "/exe";
}

std::string program_name(const ReleasedProcess& process) {
  std::error_code ignored;
  return std::filesystem::read_symlink(executable_of(process), ignored).filename().string();
}

const Debugger* debugger_for(const ReleasedProcess& process) {
  if (program_name(process).starts_with("python")) return &kPySpy;
  const std::string sections = section_names(executable_of(process));
  const auto has = [&](const char* part) { return sections.find(part) != sections.npos; };
  return has(".go.buildinfo") && has("debug_info") ? &kDelve : &kGdb;  // Delve needs symbols
}

std::string with_ids(const std::string& text, const ReleasedProcess& process) {
  return with_process_ids(text, process.id, process.thread);
}

// The loader's list has the paths that the node sees, which may not exist on the host.
std::string gdb_library_setting(const ReleasedProcess& process) {
  std::set<std::string> folders;
  std::ifstream maps("/proc/" + std::to_string(process.id) + "/maps");
  for (std::string line; std::getline(maps, line);) {
    const size_t path = line.find('/');
    if (line.find(".so", path) != line.npos)
      folders.insert(line.substr(path, line.rfind('/') - path));
  }
  return "set solib-search-path " + join({folders.begin(), folders.end()}, ":");
}

std::string arguments_for(const DebuggerUse& use, const ReleasedProcess& process,
                          const TemporaryFolder& folder) {
  const std::filesystem::path script = absolute(folder.path()) / "script";
  std::ofstream(script) << with_ids(use.script, process);
  const std::string text = replace_all(with_ids(use.arguments, process), "{number}",
                                       std::to_string(process.thread_number));
  return " " + replace_all(replace_all(text, "{script}", shell_quoted(script.string())),
                           "{libraries}", shell_quoted(gdb_library_setting(process)));
}

std::string default_debugger(const ReleasedProcess& process, const Warn& warn) {
  const Debugger* best = debugger_for(process);
  if (is_installed(best)) return best->name;
  const std::string missing = std::string(best->name) + " is not installed";
  const std::string remedy = std::string("run `") + best->installation + "`";
  if (!is_installed(&kGdb)) {
    throw InputError("--debug", {"", missing, "", remedy + ", or name another with --debugger"});
  }
  warn({missing + ", so Ordain uses gdb; for this program's language, " + remedy});
  return kGdb.name;
}

std::string session_command(const std::string& typed, const ReleasedProcess& process,
                            const TemporaryFolder& folder) {
  const auto start_of = [&](const std::filesystem::path& program) -> std::string {
    for (const Debugger* known : kDebuggers) {
      if (program.filename() != known->name) continue;
      // At the end of its input, Delve asks whether to kill the process, and fails without an
      // answer.
      const bool needs_answer = known == &kDelve && isatty(STDIN_FILENO) == 0;
      return (needs_answer ? "{ cat; echo exit; echo y; } | " : "exec ") + program.string() +
             arguments_for(known->session, process, folder);
    }
    return "";
  };
  return debugger_command(typed, process.id, process.thread, start_of);
}

std::vector<std::string> frames_of_last_thread(const Debugger& debugger,
                                               const ReleasedProcess& process) {
  if (!is_installed(&debugger)) return {};
  const TemporaryFolder folder("stack");
  std::istringstream output(run_unattended(
      debugger.name + arguments_for(debugger.stack, process, folder), folder.path()));
  return stack_texts(debugger.read_frames(output, process));
}

StackSearch read_stack(const runner::Stop& stop) {
  const ReleasedProcess process = stop.release();
  std::vector<const Debugger*> candidates{debugger_for(process)};
  // The interpreter's own frames may explain a signal, but not a loop in Python code.
  const bool is_python_loop = candidates[0] == &kPySpy && stop.kind == runner::Stop::Kind::limit;
  if (candidates[0] != &kGdb && !is_python_loop) candidates.push_back(&kGdb);
  for (const Debugger* debugger : candidates) {
    std::vector<std::string> frames = frames_of_last_thread(*debugger, process);
    if (frames.size() > kMostFrames) {
      frames.resize(kMostFrames);
      frames.emplace_back("...");
    }
    if (!frames.empty()) return {NodeStack{stop.node, debugger->name, std::move(frames)}};
  }
  const Debugger* best = candidates[0];
  if (is_installed(best)) return {};
  return {.missing_debugger = std::string(best->name) + " (" + best->installation + ")"};
}

}  // namespace

std::vector<std::string> stack_texts(const StackFrames& frames) {
  std::vector<std::string> out;
  out.reserve(frames.size());
  for (const StackFrame& frame : frames) out.push_back(single_line(frame.text()));
  return out;
}

std::vector<StackFrames> stacks_of_all_threads(const runner::Stop& stop) {
  const TemporaryFolder folder("stack");
  const ReleasedProcess process = stop.release();
  const Debugger* debugger = debugger_for(process);
  if (is_listed(program_name(process), {"sh", "dash", "bash"})) return {};
  if (!is_installed(debugger)) {
    throw std::runtime_error(std::string(debugger->name) + " is not installed; run `" +
                             debugger->installation + "`");
  }
  std::istringstream output(run_unattended(
      debugger->name + arguments_for(debugger->all_stacks, process, folder), folder.path()));
  std::vector<std::string> threads;
  for (std::string line; std::getline(output, line);) {
    if (line.starts_with("Thread ") || line.find(" Goroutine ") == 1) threads.emplace_back();
    if (!threads.empty()) threads.back() += line + '\n';
  }
  std::vector<StackFrames> out;
  for (const std::string& text : threads) {
    std::istringstream lines(text);
    out.push_back(debugger->read_frames(lines, process));
  }
  return out;
}

std::vector<std::string> python_stack(const ReleasedProcess& process) {
  if (debugger_for(process) != &kPySpy) return {};
  return frames_of_last_thread(kPySpy, process);
}

bool has_python_debugger() { return is_installed(&kPySpy); }

bool has_any_debugger() {
  return std::any_of(std::begin(kDebuggers), std::end(kDebuggers), is_installed);
}

void require_debugger(const std::string& typed) {
  if (!typed.empty()) return require_typed_debugger(typed);
  if (has_any_debugger()) return;
  throw InputError("--debug", {"", "no debugger is installed", "",
                               "install gdb, Delve (dlv) for Go or py-spy for Python, or name "
                               "another with --debugger"});
}

int run_debugger(const std::string& typed, const ReleasedProcess& process, const Warn& warn) {
  const TemporaryFolder folder("debugger");
  return run_in_foreground(
      session_command(typed.empty() ? default_debugger(process, warn) : typed, process, folder));
}

StackSearch with_stack(uint64_t seed, const std::function<void()>& run, const Warn& warn) {
  StackSearch out;
  bool has_tried = false;
  const runner::Inspection inspection([&](const runner::Stop& stop) {
    if (stop.kind < runner::Stop::Kind::signal || std::exchange(has_tried, true)) return;
    try {
      if (stop.kind == runner::Stop::Kind::limit || has_any_debugger()) out = read_stack(stop);
    } catch (const std::exception& error) {  // it must not change the verdict
      warn({"the stack of " + stop.node + " cannot be read: " + error.what()});
    }
  });
  run();
  if (out.stack) out.stack->seed = seed;
  return out;
}

}  // namespace ordain::programs
