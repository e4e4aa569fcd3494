// A grow-only set. A node sends its own elements to each subscriber until they are acknowledged.
//   flags: -w g-set --node-count 5 --rate 10 --time-limit 30 --nemesis partition
//   bug subscribes_once: a node subscribes at its first request, and does not retry
//   bug no_retry: a node counts elements as acknowledged when it sends them
//   bug peer_given_up: a node drops a peer for good after five unanswered messages
//   bug retry_needs_add: a node retries only if it has a new element
#include "tests/corpus/harness/maelstrom.h"

static int own[kMostIntegers], own_size, sent_size, all[kMostIntegers], all_size;
static int acknowledged[kMostNodes], unanswered[kMostNodes];
static bool has[kMostIntegers], is_subscriber[kMostNodes], has_heard[kMostNodes], is_active;

static void insert(int element) {
  if (!has[element]) has[all[all_size++] = element] = true;
}

static void subscribe(void) {
  for (int node = 0; node < nodes; ++node) {
    if (node != self && !has_heard[node]) send_data(node, "subscribe", NULL, 0);
  }
}

static void on_timer(void) {
  wake_at = now + 2000;
  if (is_active && !bug("subscribes_once")) subscribe();
  if (sent_size == own_size && bug("retry_needs_add")) return;
  sent_size = own_size;
  for (int node = 0; node < nodes; ++node) {
    const int first = acknowledged[node];
    if (!is_subscriber[node] || first == own_size) continue;
    if (++unanswered[node] > 5 && bug("peer_given_up")) continue;
    print_fields(",\"end\":%d", own_size);
    send_data(node, "delta", own + first, (own_size - first) * sizeof(int));
    if (bug("no_retry")) acknowledged[node] = own_size;
  }
}

static void on_request(void) {
  if (!is_active) subscribe();
  is_active = true;
  if (is("add")) {
    insert(own[own_size++] = integer("element"));
    return answer(caller(), "add_ok");
  }
  print_fields(",\"value\":");
  print_list(all, all_size);
  answer(caller(), "read_ok");
}

static void on_message(void) {
  static int delta[kMostIntegers];
  if (is("add") || is("read")) return on_request();
  const int from = integer("src");
  if (is("subscribe")) is_subscriber[from] = true;
  if (is("received")) acknowledged[from] = integer("data"), unanswered[from] = 0;
  if (!is("delta")) return;
  has_heard[from] = true;
  for (int i = integers("data", delta); i-- > 0;) insert(delta[i]);
  send_data(from, "received", &(int){integer("end")}, sizeof(int));
}

int main(int argc, char** argv) { run_loop(argv[1], on_message, on_timer); }
