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
  // An assignment with $NAME or ${NAME}, which other readers of such files would expand.
  struct Reference {
    uint32_t number = 0;   // of its first line
    std::string variable;  // that it sets
  };

  std::map<std::string, std::string> variables{};
  std::vector<IgnoredLine> ignored{};
  std::vector<Reference> references{};
};

DotEnv parse_dot_env(std::string_view text);

}  // namespace ordain::clusters
