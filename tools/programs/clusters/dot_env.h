// Reads a file .env (tools/docs/cluster-files.md). start_servers.sh runs without Ordain, so it has
// the same grammar as patterns; tests/servers/project_test.py compares the two.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace ordain::clusters {

struct DotEnv {
  struct IgnoredLine {
    uint32_t number = 0;
    std::string reason;  // it quotes nothing, because the line may have a secret
  };

  std::map<std::string, std::string> variables{};
  std::vector<IgnoredLine> ignored{};
};

DotEnv parse_dot_env(std::string_view text);

}  // namespace ordain::clusters
