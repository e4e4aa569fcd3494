// A user's program with only the bundled protocols, so that it does the same work as `ordain`.
#include "tools/cli/program.h"

int main(int argc, char** argv) {
  return ordain::program(argc, argv, [](ordain::Registry& /*registry*/) {});
}
