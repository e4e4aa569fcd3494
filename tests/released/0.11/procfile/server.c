/* Stores one number over HTTP. The mode "rename" replaces its file without an fsync. The mode
   "append" syncs a log, but trusts the last record even if it consists of zeros. */
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int in_mode(const char *name) { return strcmp(getenv("MODE"), name) == 0; }

static int load(void) {
  int value = -1, file = open("value", O_RDONLY);
  while (read(file, &value, sizeof value) > 0) continue;
  close(file);
  return value;
}

static void save(int value) {
  int file = in_mode("append") ? open("value", O_WRONLY | O_CREAT | O_APPEND, 0644)
                               : creat("draft", 0644);
  if (write(file, &value, sizeof value) != sizeof value) exit(1);
  if (!in_mode("rename")) fsync(file);
  close(file);
  if (!in_mode("append")) rename("draft", "value");
  int folder = open(".", O_RDONLY);
  fsync(folder);
  close(folder);
}

int main(void) {
  struct sockaddr_in address = {AF_INET, htons(atoi(getenv("PORT"))), {htonl(INADDR_LOOPBACK)}};
  int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, (struct sockaddr *)&address, sizeof address) || listen(listener, 9)) return 1;
  for (int value = load();;) {
    FILE *request = fdopen(accept(listener, NULL, NULL), "r");
    for (char line[200]; fgets(line, sizeof line, request) && line[0] != '\r';) {
      if (sscanf(line, "PUT /0/%d", &value) == 1) save(value);
    }
    dprintf(fileno(request), "HTTP/1.0 %d -\r\nContent-Length: 9\r\n\r\n%9d", value < 0 ? 404 : 200, value);
    fclose(request);
  }
}
