// A temporary folder in which compilers and the unpacker work on a student's files. They run as the
// program's user, without Ordain's environment, and within limits of time, memory and file size.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/process/temporary_folder.h"
#include "tools/programs/grader/submission/languages.h"
#include "tools/programs/grader/view.h"
#include "tools/programs/launcher.h"

namespace ordain::grader {

struct ToolResult {
  enum class End : uint8_t { succeeded, failed, missing, stopped };
  End end = End::missing;
  std::string output{};    // of both streams
  std::string shortage{};  // what this machine denied the command; only run_confined() sets it
};

// Returns why one of the grader's scripts has not succeeded.
std::string script_error(const ToolResult& result);

inline constexpr const char* kWorkspaceIsFull = "the grader's temporary folder is full";

class Workspace {
 public:
  // `user` is as for prepare_student_program(). `shared` is for copy_cache(). Throws InputError.
  explicit Workspace(const std::string& user, std::function<bool()> stop = {},
                     const Workspace* shared = nullptr);

  const std::string& folder() const { return folder_; }  // absolute
  void write(const Files& files) const;                  // once; throws InputError
  std::string find_tool(const std::string& name) const;  // "" if the user has none
  // Runs the command in the folder. The user need not have permission to open `input`.
  ToolResult run(std::vector<std::string> command, const std::string& input = "/dev/null") const;
  // Like run(), for a command that reads a student's source files. Throws InputError.
  ToolResult run_confined(std::vector<std::string> command, const View& view) const;
  // Runs the command in the shared workspace, if there is one, and copies Go's cache from there. A
  // class thus compiles the standard library once, and shares none of its own code.
  void copy_cache(const std::vector<std::string>& command) const;
  // Runs a Python file of the folder `scripts`.
  ToolResult run_script(const std::string& name, std::vector<std::string> arguments,
                        const std::string& input = "/dev/null") const;
  std::vector<std::string> entries() const;
  bool has_room() const;  // for a few more files
  void lock_out_user() const;

 private:
  void give_to_user(const std::string& path) const;
  // With a pipe `gate`, the command begins once the caller has closed it, and needs a tracer.
  int start(std::vector<std::string> command, const std::string& input, const int* gate) const;
  // Kills the child at the time limit, or when the grading stops.
  void wait_until(int child, const std::function<bool()>& has_ended) const;
  int wait_for(int child) const;
  ToolResult result_of(int status) const;

  TemporaryFolder root_{"submission"};
  std::shared_ptr<void> janitor_;
  std::string folder_, home_;
  const Workspace* shared_;
  std::optional<programs::Account> user_;
  std::function<bool()> stop_;
};

}  // namespace ordain::grader
