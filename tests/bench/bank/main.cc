// The two-phase commit of tests/guide/bank, with handlers and with procedures, for procedures.py.
#include <ordain/main.h>

#include "tests/guide/bank/handlers.h"
#include "tests/guide/bank/procedures.h"

int main(int argc, char** argv) {
  return ordain::program(argc, argv, [](ordain::Registry& registry) {
    ordain::bank::with_handlers::register_protocol(registry);
    ordain::bank::with_procedures::register_protocol(registry);
  });
}
