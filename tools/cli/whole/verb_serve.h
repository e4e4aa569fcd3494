// ordain serve [WHAT]: the explorer's page over a folder, a file or a bundled system.
#pragma once

namespace CLI {
class App;
}

namespace ordain::cli {

void add_serve_verb(CLI::App& app, int& status);

}  // namespace ordain::cli
