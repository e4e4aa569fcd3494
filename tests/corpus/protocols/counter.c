// A PN-counter whose nodes gossip each node's sums of increments and of decrements.
//   flags: -w pn-counter --node-count 5 --rate 10 --time-limit 30 --nemesis partition
//   bug sent_only_on_add: a node sends its state after an add, but not periodically
//   bug one_signed_sum: decrements lower the sum of increments, which is merged by maximum
//   bug merge_overwrites: a node replaces its state with the one that it receives
#include "tests/corpus/harness/maelstrom.h"

static int sums[2 * kMostNodes];

static void gossip(void) {
  for (int i = 1; i < nodes; ++i) send_data((self + i) % nodes, "state", sums, sizeof sums);
}

static void on_message(void) {
  if (is("add")) {
    const int delta = integer("delta");
    const bool decrements = delta < 0 && !bug("one_signed_sum");
    sums[2 * self + decrements] += decrements ? -delta : delta;
    if (bug("sent_only_on_add")) gossip();
    answer(caller(), "add_ok");
  } else if (is("read")) {
    int total = 0;
    for (int i = 0; i < nodes; ++i) total += sums[2 * i] - sums[2 * i + 1];
    print_fields(",\"value\":%d", total);
    answer(caller(), "read_ok");
  } else {
    int other[2 * kMostNodes];
    for (int i = integers("data", other); i-- > 0;) {
      if (other[i] > sums[i] || bug("merge_overwrites")) sums[i] = other[i];
    }
  }
}

static void on_timer(void) {
  if (!bug("sent_only_on_add")) gossip();
  wake_at = now + 3000;
}

int main(int argc, char** argv) { run_loop(argv[1], on_message, on_timer); }
