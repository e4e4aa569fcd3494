// Optimistic transactions on lists. A transaction commits by creating the next slot of a shared log
// in the service lin-kv, and each node applies that log to its own copy of the lists.
//   flags: -w txn-list-append --node-count 2 --rate 100 --time-limit 10
//   bug blind_commit: a commit overwrites its slot
//   bug stale_read_only: a read-only transaction does not catch up with the log
//   bug sequential_store: the log is in seq-kv
//   bug reads_not_repeated: after a conflict, the writes are retried with the old reads
//   bug no_rollback: an aborted transaction's writes stay in the node's copy
//   bug own_writes_hidden: a read misses the appends of its own transaction
//   bug idle_keys_evicted: a list that is unused for 8 s is dropped, and never loaded again
#include "tests/corpus/harness/maelstrom.h"

enum { kMostKeys = 8192, kLongestList = 128, kMostParts = 16, kIdleMs = 8000 };

struct List {
  int size, items[kLongestList];
  long used;
};
struct Part {
  int key, value;  // the value of a read is 0
};

static struct List lists[kMostKeys];
static int next_slot;

static const char* store(void) { return bug("sequential_store") ? "seq-kv" : "lin-kv"; }

static struct List* list_of(int key) {
  if (bug("idle_keys_evicted") && now - lists[key].used > kIdleMs) lists[key].size = 0;
  lists[key].used = now;
  return &lists[key];
}

static void apply_part(struct Part part, struct List* list) {
  if (part.value != 0) list->items[list->size++] = part.value;
}

static void apply(const struct Part* parts, int size) {
  for (int i = 0; i < size; ++i) apply_part(parts[i], list_of(parts[i].key));
}

static void catch_up(void) {
  for (struct Part parts[kMostParts];; ++next_slot) {
    print_fields(",\"key\":%d", next_slot);
    if (!call(store(), "read")) return;
    apply(parts, integers("value", (int*)parts) / 2);
  }
}

static bool commit(const struct Part* parts, int size) {
  print_fields(",\"key\":%d", next_slot);
  print_fields(bug("blind_commit") ? ",\"value\":"
                                   : ",\"create_if_not_exists\":true,\"from\":0,\"to\":");
  print_list((const int*)parts, 2 * size);
  const bool committed = call(store(), bug("blind_commit") ? "write" : "cas");
  if (committed || bug("no_rollback")) apply(parts, size);
  next_slot += committed;
  return committed;
}

static void on_message(void) {
  const struct Caller from = caller();
  struct Part parts[kMostParts];
  struct List reads[kMostParts];
  int size = 0;
  bool writes = false;
  for (const char* at = value_of("txn"); (at = strchr(at + 1, '[')); ++size) {
    parts[size].value = 0;
    writes |= sscanf(strchr(at, ','), ",%d,%d", &parts[size].key, &parts[size].value) == 2;
  }
  if (writes || !bug("stale_read_only")) catch_up();
  for (int i = 0; i < size; ++i) {
    reads[i] = *list_of(parts[i].key);
    for (int j = 0; j < i && !bug("own_writes_hidden"); ++j) {
      if (parts[j].key == parts[i].key) apply_part(parts[j], &reads[i]);
    }
  }
  while (writes && !commit(parts, size)) {
    if (!bug("reads_not_repeated")) return refuse(from, 30);
    catch_up();
  }
  print_fields(",\"txn\":[");
  for (int i = 0; i < size; ++i) {
    print_fields("[\"%s\",%d,", parts[i].value ? "append" : "r", parts[i].key);
    parts[i].value ? print_fields("%d", parts[i].value) : print_list(reads[i].items, reads[i].size);
    print_fields(i + 1 < size ? "]," : "]]");
  }
  answer(from, "txn_ok");
}

int main(int argc, char** argv) { run_loop(argv[1], on_message, NULL); }
