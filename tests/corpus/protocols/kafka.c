// Logs that are lists in the service lin-kv. Each node keeps its own clients' committed offsets.
//   flags: -w kafka --node-count 2 --concurrency 2n --rate 100 --time-limit 5
//   bug conflict_ignored: a send is acknowledged although its cas failed
//   bug first_offset: a retried send returns the offset of its first attempt
//   bug poll_after_offset: a poll starts one message late
//   bug poll_omits_last: a poll ends one message early
//   bug cached_length: a node never refreshes the length of a log that it has polled
//   bug one_commit_for_all: all keys share one committed offset
//   bug send_commits: a send advances the committed offset
#include "tests/corpus/harness/maelstrom.h"

enum { kMostKeys = 2048, kLongestLog = 256 };

static int logs[kMostKeys][kLongestLog], sizes[kMostKeys], commits[kMostKeys];
static int polled_sizes[kMostKeys], asked[kMostIntegers];

static int* commit_of(int key) { return &commits[bug("one_commit_for_all") ? 0 : key]; }

static void fetch(int key) {
  print_fields(",\"key\":%d", key);
  sizes[key] = call("lin-kv", "read") ? integers("value", logs[key]) : 0;
}

static bool try_append(int key, int message) {
  logs[key][sizes[key]] = message;
  print_fields(",\"key\":%d,\"create_if_not_exists\":true,\"from\":", key);
  print_list(logs[key], sizes[key]);
  print_fields(",\"to\":");
  print_list(logs[key], sizes[key] + 1);
  return call("lin-kv", "cas") || bug("conflict_ignored");
}

static void on_send(struct Caller from, int key, int message) {
  fetch(key);
  const int first = sizes[key];
  while (!try_append(key, message)) fetch(key);
  if (bug("send_commits")) *commit_of(key) = sizes[key];
  print_fields(",\"offset\":%d", bug("first_offset") ? first : sizes[key]);
  answer(from, "send_ok");
}

static void on_poll(struct Caller from) {
  const int size = integers("offsets", asked);
  for (int i = 0; i < size; i += 2) {
    if (polled_sizes[asked[i]] > 0 && bug("cached_length")) continue;
    fetch(asked[i]);
    polled_sizes[asked[i]] = sizes[asked[i]];
  }
  print_fields(",\"msgs\":{");
  for (int i = 0; i < size; i += 2) {
    const int key = asked[i], first = asked[i + 1] + bug("poll_after_offset");
    print_fields("%s\"%d\":[", i == 0 ? "" : ",", key);
    for (int at = first; at < polled_sizes[key] - bug("poll_omits_last"); ++at) {
      print_fields("%s[%d,%d]", at == first ? "" : ",", at, logs[key][at]);
    }
    print_fields("]");
  }
  print_fields("}");
  answer(from, "poll_ok");
}

static void on_message(void) {
  if (is("send")) return on_send(caller(), integer("key"), integer("msg"));
  if (is("poll")) return on_poll(caller());
  if (is("commit_offsets")) {
    for (int i = 0, size = integers("offsets", asked); i < size; i += 2)
      *commit_of(asked[i]) = asked[i + 1];
    return answer(caller(), "commit_offsets_ok");
  }
  print_fields(",\"offsets\":{");
  for (int i = 0, size = integers("keys", asked); i < size; ++i) {
    print_fields("%s\"%d\":%d", i == 0 ? "" : ",", asked[i], *commit_of(asked[i]));
  }
  print_fields("}");
  answer(caller(), "list_committed_offsets_ok");
}

int main(int argc, char** argv) { run_loop(argv[1], on_message, NULL); }
