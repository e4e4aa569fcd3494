// Reads one line of shell syntax far enough to start its program as a node's first process. Such a
// process gets the signals of faults, and a node without child processes can be copied.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ordain::clusters {

struct ShellLine {
  // Without a comment or a final "&". It has `exec` before its last program where that is safe.
  std::string script{};
  // These two are set only if the line needs no shell.
  std::vector<std::pair<std::string, std::string>> variables{};
  std::vector<std::string> words{};
  bool hides_go_test = false;  // it needs a shell, and its last command is `go test`
};

// `port` is the value of $PORT. Returns nothing if a quotation has no end.
std::optional<ShellLine> read_shell_line(std::string_view text, const std::string& port);

}  // namespace ordain::clusters
