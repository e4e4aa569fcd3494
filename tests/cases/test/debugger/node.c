// An echo node, or a TCP server, that goes wrong in its third request in the way that argv[1]
// names.
#include <netinet/in.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char* mode;
static int requests;

static int is_due(const char* bug) { return requests == 3 && strcmp(mode, bug) == 0; }

static int recurse(int depth) { return depth < 0 ? 0 : recurse(depth + 1) + 1; }

static void count_request(void) {
  int* volatile missing = NULL;
  ++requests;
  if (is_due("null")) *missing = 1;  // the null pointer
  if (is_due("recursion")) recurse(0);
  while (is_due("flood")) fprintf(stderr, "%4000d\n", 1);
  while (is_due("spin")) continue;
}

static void field(const char* line, const char* key, char* out) {
  const char* at = strstr(line, key);
  sscanf(at == NULL ? ":0" : at + strlen(key), ":%99[^,}]", out);
}

static void answer(const char* line) {
  char src[100], dest[100], id[100], echo[100];
  const int is_init = strstr(line, "\"init\"") != NULL;
  field(line, "\"src\"", src);
  field(line, "\"dest\"", dest);
  field(line, "\"msg_id\"", id);
  field(is_init ? "" : strstr(line, "\"echo\":"), "\"echo\"", echo);
  if (!is_init) count_request();
  fprintf(stderr, "request %d\n", requests);
  printf("{\"src\":%s,\"dest\":%s,\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%s,\"echo\":%s}}\n",
         dest, src, is_init ? "init" : "echo", id, is_due("wrong") ? "0" : echo);
  fflush(stdout);  // the reply
}

static void* read_lines(void* unused) {
  for (char line[1000]; fgets(line, sizeof line, stdin) != NULL;) answer(line);
  return unused;
}

static void serve(void) {
  const struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(7000)};
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  if (bind(listener, (const struct sockaddr*)&address, sizeof address) || listen(listener, 9))
    return;
  for (;;) {
    const int peer = accept(listener, NULL, NULL);
    count_request();
    fprintf(stderr, "%d\n", is_due("wrong"));
    dprintf(peer, "%d", is_due("wrong"));  // the packet
    close(peer);
  }
}

int main(int argc, char** argv) {
  pthread_t reader;
  mode = argv[1];
  if (argc > 2) serve();
  pthread_create(&reader, NULL, read_lines, NULL);
  return pthread_join(reader, NULL);
}
