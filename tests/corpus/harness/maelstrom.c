#include "tests/corpus/harness/maelstrom.h"

#include <poll.h>
#include <stdarg.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

int self, nodes;
long now, wake_at;
static const char* selected;
static char input[kLongestText], message[kLongestText], fields[kLongestText], output[kLongestText];
static int fields_size;

bool bug(const char* name) { return strcmp(name, selected) == 0; }

const char* value_of(const char* key) {
  char quoted[40];
  const int size = sprintf(quoted, "\"%s\":", key);
  const char* found = strstr(message, quoted);
  assert(found != NULL);
  return found + size;
}

bool is(const char* type) {
  const char* text = value_of("type") + 1;
  return strncmp(text, type, strlen(type)) == 0 && text[strlen(type)] == '"';
}

int integer(const char* key) { return atoi(strpbrk(value_of(key), "-0123456789")); }

int integers(const char* key, int* out) {
  int size = 0;
  for (char* at = (char*)value_of(key); !strchr("]}", *(at = strpbrk(at, "-0123456789]}")));) {
    assert(size < kMostIntegers);
    out[size++] = strtol(at, &at, 10);
  }
  return size;
}

struct Caller caller(void) {
  return (struct Caller){integer("src"), integer("msg_id")};
}

void print_fields(const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  fields_size += vsnprintf(fields + fields_size, sizeof fields - fields_size, format, arguments);
  va_end(arguments);
  assert(fields_size < kLongestText);
}

void print_list(const int* items, int size) {
  print_fields("[");
  for (int i = 0; i < size; ++i) print_fields(i == 0 ? "%d" : ",%d", items[i]);
  print_fields("]");
}

static void send_fields(const char* dest, const char* type) {
  printf("{\"src\":\"n%d\",\"dest\":\"%s\",\"body\":{\"type\":\"%s\"%s}}\n", self, dest, type,
         fields);
  fields[fields_size = 0] = '\0';
}

void answer(struct Caller to, const char* type) {
  char dest[16];
  sprintf(dest, "c%d", to.client);
  print_fields(",\"in_reply_to\":%d", to.id);
  send_fields(dest, type);
}

void refuse(struct Caller to, int code) {
  print_fields(",\"code\":%d", code);
  answer(to, "error");
}

void send_data(int node, const char* type, const void* data, size_t bytes) {
  char dest[16];
  sprintf(dest, "n%d", node);
  print_fields(",\"data\":");
  print_list(data, bytes / sizeof(int));
  send_fields(dest, type);
}

static void await_input(int timeout) {
  fflush(stdout);
  if (timeout < 0 || poll(&(struct pollfd){0, POLLIN}, 1, timeout) > 0) {
    const size_t size = strlen(input);
    const ssize_t added = read(0, input + size, sizeof input - size - 1);
    if (added <= 0) exit(0);
    input[size + added] = '\0';
  }
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  now = time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

// Moves the first complete line with this text from the input to the current message.
static bool take_line(const char* text) {
  char* begin = strstr(input, text);
  char* end = begin ? strchr(begin, '\n') : NULL;
  if (end == NULL) return false;
  while (begin > input && begin[-1] != '\n') --begin;
  *end++ = '\0';
  strcpy(message, begin);
  memmove(begin, end, strlen(end) + 1);
  return true;
}

bool call(const char* service, const char* type) {
  print_fields(",\"msg_id\":1");
  send_fields(service, type);
  while (!take_line("in_reply_to")) await_input(-1);
  return !is("error");
}

void run_loop(const char* selected_bug, void (*on_message)(void), void (*on_timer)(void)) {
  selected = selected_bug;
  setvbuf(stdout, output, _IOFBF, sizeof output);
  unsigned seed;
  assert(getrandom(&seed, sizeof seed, 0) == sizeof seed);
  srand(seed);
  while (!take_line("init")) await_input(-1);
  self = integer("node_id");
  nodes = integers("node_ids", (int[kMostNodes]){0});
  answer(caller(), "init_ok");
  for (;;) {
    if (on_timer && now >= wake_at) on_timer();
    while (take_line("{")) on_message();
    await_input(!on_timer ? -1 : wake_at > now ? wake_at - now : 0);
  }
}
