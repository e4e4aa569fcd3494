// A function from the server's single-threaded days returns a static buffer, as inet_ntoa does.
//   cluster: --cluster registers.json --nemesis stall
#include "tests/corpus/harness/registers/registers.h"

static const char* execute(const struct Request* request) {
  static char shared[kLine];
  static _Thread_local char own[kLine];
  char* result = fixed ? own : shared;
  store(request, result);
  return result;
}

static void handle(const struct Request* request, char* response) {
  strcpy(response, execute(request));
}

int main(int argc, char** argv) { serve(argv[1], handle); }
