// Runs a dqlite node until SIGTERM. Usage: node ID ADDRESS:PORT
#include <dqlite.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

int main(int argc, char** argv) {
  if (argc != 3) return 2;
  sigset_t stop;
  sigemptyset(&stop);
  sigaddset(&stop, SIGTERM);
  sigprocmask(SIG_BLOCK, &stop, NULL);
  signal(SIGPIPE, SIG_IGN);

  dqlite_node* node = NULL;
  if (dqlite_node_create(atoi(argv[1]), argv[2], ".", &node) ||
      dqlite_node_set_bind_address(node, argv[2]) || dqlite_node_set_network_latency_ms(node, 20) ||
      dqlite_node_start(node)) {
    fprintf(stderr, "error: %s\n", dqlite_node_errmsg(node));
    return 1;
  }
  sigwaitinfo(&stop, NULL);
  return dqlite_node_stop(node);
}
