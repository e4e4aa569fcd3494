// Binds without SO_REUSEADDR, although the connections of a killed process keep its port.
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void bind_listener(int listener) {
  if (fixed) reuse_address(listener);
  bind_port(listener);
}
