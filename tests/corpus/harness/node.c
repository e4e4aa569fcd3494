// A single Maelstrom node for the workload g-set.
#include "tests/corpus/harness/harness.h"

// Returns the first number after the key.
static int field(const char* line, const char* key) {
  return atoi(strpbrk(strstr(line, key), "0123456789"));
}

static void print(const struct Request* request, const char* type, const char* list) {
  printf("{\"src\":\"n0\",\"dest\":\"c%d\",\"body\":{\"type\":\"%s\",\"in_reply_to\":%d%s%s}}\n",
         request->peer, type, request->id, *list ? ",\"value\":" : "", list);
}

static void reply(const struct Request* request, const char* list) {
  request->number == 0 ? print(request, "read_ok", list) : print(request, "add_ok", "");
}

void run_node(void) {
  for (char line[1000]; fgets(line, sizeof line, stdin);) {
    struct Request request = {0, field(line, "\"src\""), field(line, "\"msg_id\""), reply};
    if (strstr(line, "\"add\"")) request.number = field(line, "\"element\"") + 1;
    strstr(line, "\"init\"") ? print(&request, "init_ok", "") : handle(request);
  }
}
