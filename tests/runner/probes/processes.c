// Forks, waits, process groups and sessions.
#include "probe.h"

PROBE(exit_statuses) {
  SHOW(status_of(CHILD(_exit(259))));
  SHOW(status_of(CHILD(raise(SIGTERM))));
  SHOW(wait(NULL));
}
