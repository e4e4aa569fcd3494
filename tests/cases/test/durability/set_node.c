// A single Maelstrom node for the g-set workload. The argument is the way to save; see store.inc.
#include "store.inc"

int main(int argc, char** argv) {
  way = argv[1];
  load();
  for (char line[1000], client[20], type[20]; fgets(line, sizeof line, stdin);) {
    sscanf(strstr(line, "\"src\":"), "\"src\": \"%19[^\"]", client);
    sscanf(strstr(line, "\"type\":"), "\"type\": \"%19[^\"]", type);
    const int adds = strcmp(type, "add") == 0;
    if (adds && !is("reply_first")) add(atoi(strstr(line, "\"element\":") + 10));
    printf("{\"src\":\"n0\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%d", client,
           type, atoi(strstr(line, "\"msg_id\":") + 9));
    if (strcmp(type, "read") == 0) printf(",\"value\":[%s]", numbers);
    puts("}}");
    fflush(stdout);
    if (adds && is("reply_first")) add(atoi(strstr(line, "\"element\":") + 10));
  }
}
