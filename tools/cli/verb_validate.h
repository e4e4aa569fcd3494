// `ordain validate FILE...`: every error of every scenario, lab, cluster file and lesson at once.
#pragma once

#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace ordain::cli {

void add_validate_verb(CLI::App& app, int& status);

}  // namespace ordain::cli
