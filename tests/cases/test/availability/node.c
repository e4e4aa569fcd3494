// Usage: node PORT MODE. The mode "db" stores registers. All others forward to port 7000,
// and most differ in what they do after that connection has failed.
#include "resp.c"

static long values[1 << 18];
static int fd = -1, locked_key = -1, has_restarted;
static time_t started_at, failed_at;

static long forward(int key, long value) {
  struct sockaddr_in db = loopback(7000);
  struct timeval timeout = {0, 500000};
  char response[32] = "";
  int ok = 1;
  if (fd < 0) {
    fd = socket(AF_INET, SOCK_STREAM, 0);
    setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
    ok = !connect(fd, (void*)&db, sizeof db);
  }
  if (ok && dprintf(fd, "*3\n\n\n\n%d\n\n%ld\n", key, value) > 0 && read(fd, response, 31) > 0 &&
      strchr(response, '\n'))
    return atol(response + 1);
  close(fd), fd = -1;
  if (!failed_at) failed_at = time(0);
  if (value && locked_key < 0) locked_key = key;
  return -1;
}

// Refuses a write while another write of its key is in progress. The rollback takes longer.
static long write_unless_locked(int key, long value) {
  static char is_locked[1 << 18];
  const int conflicts = is_locked[key];
  is_locked[key] = 1;
  pthread_mutex_unlock(&lock), usleep(conflicts ? 50000 : 20000), pthread_mutex_lock(&lock);
  if (conflicts) return -1;
  is_locked[key] = 0;
  return values[key] = value;
}

static long handle(int key, long value) {
  if (IS("conflicts")) return value ? write_unless_locked(key, value) : values[key];
  if (IS("db")) return value ? values[key] = value : values[key];
  if (failed_at && IS("hangs")) pause();
  if (failed_at && IS("slow") && value) usleep(1200000);
  if (failed_at && value && time(0) < failed_at + atoi(mode)) return -1;  // a lease
  if (IS("keeps_lock") && value && key == locked_key) return -1;
  if (failed_at && value && IS("refuses")) return -1;
  if (failed_at && value && IS("writes_hang")) pthread_mutex_unlock(&lock), pause();
  if (has_restarted && value && IS("locks_writes")) pthread_mutex_unlock(&lock), pause();
  if (has_restarted && value && IS("crawls"))
    pthread_mutex_unlock(&lock), sleep(6), pthread_mutex_lock(&lock);
  if (IS("standby")) return -1;
  if (IS("ignores")) pause();
  if (IS("follower") && value) return -1;
  if (IS("follower") && time(0) > started_at + 3) return values[key];  // replication has stopped
  return values[key] = forward(key, value);
}

int main(int argc, char** argv) {
  mode = argv[2], started_at = time(0);
  has_restarted = open("lock", O_CREAT | O_EXCL, 0600) < 0;
  while (IS("stale_lock") && has_restarted) sleep(5);
  return serve(atoi(argv[1]));
}
