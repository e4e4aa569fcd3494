// Pipes, sockets, and waiting for them.
#include <arpa/inet.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include "common.inc"
#include "probe.inc"

static char bytes[1 << 18];

PROBE(ends_of_pipes) {
  PIPE(first);
  PIPE(second);
  int unread = 0;
  put(first[1], 7), close(first[1]);
  SHOW(ioctl(first[0], FIONREAD, &unread) + unread);
  SHOW(events_of(first[0], POLLIN, 0));
  SHOW(get(first[0]));
  SHOW(events_of(first[0], POLLIN, 0));
  SHOW(get(first[0]));
  SHOW(get(second[1]));
  close(second[0]);
  SHOW(events_of(second[1], POLLOUT, 0));
  SHOW(status_of(CHILD(put(second[1], 1))));
  signal(SIGPIPE, SIG_IGN);
  SHOW(put(second[1], 1));
  SHOW(events_of(first[1], POLLIN, 0));
}

PROBE(full_pipes) {
  int ends[2];
  pipe2(ends, O_NONBLOCK);
  SHOW(get(ends[0]));
  SHOW(write(ends[1], bytes, sizeof bytes) == fcntl(ends[1], F_GETPIPE_SZ));
  SHOW(put(ends[1], 1));
  SHOW(events_of(ends[1], POLLOUT, 0));
  fcntl(ends[1], F_SETFL, 0);
  const pid_t writer = CHILD(close(ends[0]), put(ends[1], 1));
  usleep(2000), close(ends[0]);
  SHOW(status_of(writer));
}

DIFFERENCE(larger_pipes, "pipes") {
  PIPE(ends);
  SHOW(fcntl(ends[1], F_SETPIPE_SZ, 1 << 17));
}

PROBE(death_closes_a_pipe) {
  PIPE(ends);
  const pid_t child = CHILD(sleep_for_ever());
  close(ends[1]), kill(child, SIGKILL);
  SHOW(get(ends[0]));
}

static void* read_one(void* file) { return (void*)get(*(int*)file); }

PROBE(two_readers_share_a_pipe) {
  PIPE(ends);
  const pthread_t one = start(read_one, ends), other = start(read_one, ends);
  put(ends[1], 1), usleep(2000), put(ends[1], 2);
  SHOW(result_of(one) + result_of(other));
}

PROBE(event_files) {
  const int sum = eventfd(1, EFD_NONBLOCK), tokens = eventfd(1, EFD_SEMAPHORE);
  put(sum, 2);
  SHOW(get(sum));
  SHOW(get(sum));
  CHILD(put(tokens, 2));
  SHOW(get(tokens) + get(tokens) + get(tokens));
}

PROBE(selection) {
  PIPE(ends);
  fd_set readable, writable;
  struct timeval left = {0, 1000};
  FD_ZERO(&readable);
  FD_SET(ends[0], &readable);
  SHOW(select(64, &readable, NULL, NULL, &left) + FD_ISSET(ends[0], &readable) + left.tv_usec);
  FD_SET(ends[0], &readable);
  writable = readable;
  FD_SET(ends[1], &writable);
  SHOW(select(64, &readable, &writable, NULL, NULL));
  close(ends[1]);
  SHOW(select(64, NULL, &writable, NULL, NULL));
}

static int watch(int epoll, int operation, int file, int events) {
  return epoll_ctl(epoll, operation, file, &(struct epoll_event){events});
}

static int next_events(int epoll, int milliseconds) {
  struct epoll_event event = {0};
  return epoll_wait(epoll, &event, 1, milliseconds) < 0 ? -1 : (int)event.events;
}

static struct sockaddr_in address;
#define ADDRESS (struct sockaddr*)&address, sizeof address

// Binds a new loopback port, or shares the last one.
static int bound(int type, int is_shared) {
  const int end = socket(AF_INET, type, 0);
  address.sin_family = AF_INET, address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  setsockopt(end, SOL_SOCKET, SO_REUSEPORT, &is_shared, sizeof is_shared);
  if (bind(end, ADDRESS) != 0) return -1;
  getsockname(end, (struct sockaddr*)&address, &(socklen_t){sizeof address});
  listen(end, 128);
  return end;
}

static int connected(int type) {
  const int end = socket(AF_INET, type, 0);
  return connect(end, ADDRESS) == 0 ? end : -1;
}

static void watch_stream(int reader, int writer) {
  const int epoll = epoll_create1(0);
  SHOW(watch(epoll, EPOLL_CTL_MOD, reader, EPOLLIN));
  SHOW(watch(epoll, EPOLL_CTL_ADD, reader, EPOLLIN | EPOLLET));
  SHOW(watch(epoll, EPOLL_CTL_ADD, reader, EPOLLIN));
  for (int round = 0; round < 2; ++round) {
    const pid_t child = CHILD(put(writer, 1));
    SHOW(next_events(epoll, -1));
    status_of(child);
    SHOW(next_events(epoll, 1));
  }
  watch(epoll, EPOLL_CTL_MOD, reader, EPOLLIN | EPOLLONESHOT);
  status_of(CHILD(SHOW(next_events(epoll, 0))));
  SHOW(next_events(epoll, 0));
  watch(epoll, EPOLL_CTL_MOD, reader, EPOLLRDHUP);
  const int copy = dup(reader);
  close(reader), close(writer);
  SHOW(next_events(epoll, -1));
  close(copy);
  SHOW(next_events(epoll, 0));
}

PROBE(epoll_of_a_pipe) {
  PIPE(ends);
  watch_stream(ends[0], ends[1]);
}

PROBE(epoll_of_a_socket_pair) {
  int ends[2];
  socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
  watch_stream(ends[0], ends[1]);
}

PROBE(epoll_of_tcp) {
  const int listener = bound(SOCK_STREAM, 0), client = connected(SOCK_STREAM);
  watch_stream(accept(listener, NULL, NULL), client);
}

static void* await_events(void* epoll) { return (void*)(long)next_events(*(int*)epoll, 30000); }

PROBE(an_interest_reaches_a_waiting_thread) {
  int epoll = epoll_create1(0);
  const pthread_t thread = start(await_events, &epoll);
  usleep(2000);
  watch(epoll, EPOLL_CTL_ADD, bound(SOCK_DGRAM, 0), EPOLLOUT);
  SHOW(result_of(thread));
}

PROBE(messages_of_a_socket_pair) {
  int ends[2];
  socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends);
  put(ends[0], 1), put(ends[0], 2), shutdown(ends[0], SHUT_WR);
  SHOW(recv(ends[1], bytes, 1, MSG_PEEK | MSG_TRUNC));
  SHOW(recv(ends[1], bytes, 1, 0));
  SHOW(get(ends[1]));
  SHOW(get(ends[1]));
  SHOW(send(ends[0], bytes, 1, MSG_NOSIGNAL));
}

PROBE(a_connection_ends_with_its_last_holder) {
  const int listener = bound(SOCK_STREAM, 0);
  const pid_t server = CHILD(put(accept(listener, NULL, NULL), 1), sleep_for_ever());
  close(listener);
  const int client = connected(SOCK_STREAM);
  SHOW(get(client));
  SHOW(bound(SOCK_STREAM, 0));
  put(client, 1), usleep(2000), kill(server, SIGKILL), status_of(server);
  SHOW(get(client));
  SHOW(send(client, bytes, 1, MSG_NOSIGNAL));
}

// By chance, one of four receivers gets none of 100 peers once in 10^12 times.
static void share_a_port(int type) {
  int receivers[4], reached = 0;
  for (int i = 0; i < 4; ++i) receivers[i] = bound(type, 1);
  for (int peer = 0; peer < 100; ++peer) put(connected(type), 1);
  for (int i = 0; i < 4; ++i) reached += events_of(receivers[i], POLLIN, 30000);
  SHOW(reached);
}

PROBE(shared_tcp_port) { share_a_port(SOCK_STREAM); }
PROBE(shared_udp_port) { share_a_port(SOCK_DGRAM); }

PROBE(a_peer_keeps_its_receiver) {
  const int one = bound(SOCK_DGRAM, 1), other = bound(SOCK_DGRAM, 1), peer = connected(SOCK_DGRAM);
  for (int count = 0; count < 20; ++count) put(peer, 1);
  SHOW(poll((struct pollfd[]){{one, POLLIN}, {other, POLLIN}}, 2, -1));
}

DIFFERENCE(urgent_data, "TCP") {
  const int listener = bound(SOCK_STREAM, 0);
  SHOW(send(connected(SOCK_STREAM), bytes, 1, MSG_OOB));
  SHOW(events_of(accept(listener, NULL, NULL), POLLPRI, 30000));
}
