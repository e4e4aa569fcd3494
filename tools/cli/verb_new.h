// `ordain new NAME`: writes a project with a working protocol.
#pragma once

namespace CLI {
class App;
}

namespace ordain::cli {

void add_new_verb(CLI::App& app, int& status);

}  // namespace ordain::cli
