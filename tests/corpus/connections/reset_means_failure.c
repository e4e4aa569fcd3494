// A proxy reports that a request had no effect if its connection was reset.
//   cluster: --cluster proxy.json --nemesis reset
#include <errno.h>

#include "tests/corpus/harness/registers/registers.h"

static void forward(const struct Request* request, char* response) {
  static _Thread_local int link = -1;
  errno = 0;
  if (call(&link, "db1", request->line, response)) return;
  strcpy(response, !fixed && errno == ECONNRESET ? "error" : "unknown");
}

int main(int argc, char** argv) { serve(argv[1], argc > 2 ? store : forward); }
