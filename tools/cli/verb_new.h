// `ordain new NAME`: writes a story, a scenario, or a project with a working protocol or server.
#pragma once

namespace CLI {
class App;
}

namespace ordain::cli {

void add_new_verb(CLI::App& app, int& status);

}  // namespace ordain::cli
