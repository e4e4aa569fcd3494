#include "tools/explorer/server/job.h"

#include <signal.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <iterator>
#include <system_error>

#include "sim/base/json_writer.h"
#include "sim/platform/platform.h"
#include "tools/explorer/server/findings.h"
#include "tools/process/spawn.h"

namespace ordain::explorer {
namespace {

namespace fs = std::filesystem;

constexpr const char* kOut = "out.json";
constexpr const char* kErr = "err.txt";
constexpr const char* kFound = "found";
constexpr size_t kMostTold = 4 << 20;  // bytes at a time

// The time has an end whatever the work does. It says often how far it is.
pid_t start(const Errand& errand, const fs::path& folder, int input) {
  Command command{"nice",
                  {"nice", "-n", errand.in_time ? "0" : "10", "timeout", "--kill-after=10",
                   std::to_string(errand.seconds), errand.program.string()},
                  folder,
                  {"ORDAIN_PROGRESS_MS=250", "COLUMNS="},  // an error stays on one line
                  {{0, input, ""}, {1, -1, kOut}, {2, -1, kErr}}};
  command.words.insert(command.words.end(), errand.words.begin(), errand.words.end());
  command.words.insert(command.words.end(), {"--format", "json"});
  return spawn(command);
}

// Behind the last line's end but one.
std::string last_line(const std::string& text) {
  const size_t end = text.find_last_not_of('\n');
  if (end == text.npos) return "";
  const size_t before = text.rfind('\n', end);
  return text.substr(before + 1, end - before);
}

std::string quoted(const std::string& text) {
  std::string out;
  JsonWriter(out).string(text);
  return out;
}

}  // namespace

Job::Job(const Errand& errand) {
  fs::create_directory(folder_.path() / kFound);
  std::ofstream(folder_.path() / kScenario) << errand.scenario;
  const std::array<int, 2> ends = platform::make_socket_pair();
  input_ = ends[0];
  try {
    process_ = start(errand, folder_.path(), ends[1]);
  } catch (...) {
    close(ends[0]);
    close(ends[1]);
    throw;
  }
  close(ends[1]);
}

Job::~Job() {
  if (running()) {
    kill(-process_, SIGKILL);
    waitpid(process_, &status_, 0);
  }
  close(input_);
}

bool Job::running() {
  if (!ended_) ended_ = waitpid(process_, &status_, WNOHANG) != 0;
  return !ended_;
}

void Job::stop() {
  stopped_ = true;
  kill(process_, SIGTERM);
}

void Job::say(const std::string& line) {
  platform::send_quietly(input_, line + "\n", MSG_DONTWAIT);
}

std::string Job::told(uint64_t from) const {
  std::ifstream in(folder_.path() / kTold, std::ios::binary);
  in.seekg(static_cast<std::streamoff>(from));
  std::string out(kMostTold, '\0');
  in.read(out.data(), static_cast<std::streamsize>(out.size()));
  out.resize(static_cast<size_t>(in.gcount()));
  out.resize(out.rfind('\n') + 1);
  return out;
}

std::string Job::text_of(const fs::path& file) const {
  std::ifstream in(folder_.path() / file, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

std::string Job::found() const {
  std::vector<std::string> files;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(folder_.path() / kFound, error)) {
    if (entry.path().extension() != ".json") continue;  // a page, or a folder of evidence
    if (!is_original_of_shrunk(entry.path())) files.push_back(entry.path().filename().string());
  }
  std::sort(files.begin(), files.end());
  std::string out;
  JsonWriter json(out);
  json.begin_array();
  for (const std::string& file : files) {
    json.begin_object();
    json.field("file", file);
    json.field("text", text_of(fs::path(kFound) / file));
    json.end_object();
  }
  json.end_array();
  return out;
}

std::string Job::describe() {
  if (running())
    return "{\"state\":\"running\",\"progress\":" + quoted(last_line(text_of(kErr))) + "}";
  const std::string result = text_of(kOut);
  if (!result.empty()) {
    return std::string("{\"state\":\"") + (stopped_ ? "stopped" : "done") +
           "\",\"result\":" + result + ",\"found\":" + found() + "}";
  }
  if (stopped_) return "{\"state\":\"stopped\"}";
  return "{\"state\":\"failed\",\"error\":" + quoted(last_line(text_of(kErr))) + "}";
}

}  // namespace ordain::explorer
