/* A set of numbers in a log. It returns the first KEEP of them, and "nosync" omits the sync. */
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#ifndef KEEP
#define KEEP 1000
#endif

int main(int count, char** words) {
  int port = atoi(getenv("PORT")), one = 1,
      log = open("numbers", O_RDWR | O_CREAT | O_APPEND, 0600);
  int syncs = count < 2 || strcmp(words[1], "nosync") != 0;
  fsync(log);
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one);
  if (bind(listener, (struct sockaddr*)&address, sizeof address) || listen(listener, 9)) return 1;
  for (;;) {
    int peer = accept(listener, NULL, NULL);
    char text[8 * 1000 + 1];
    if (recv(peer, text, 8, MSG_WAITALL) == 8) {
      int size = text[0] == '?' ? pread(log, text, 8 * KEEP, 0) : 0;
      if (size == 0 && text[0] != '?' && (write(log, text, 8) != 8 || (syncs && fsync(log))))
        return 1;
      text[size] = '\n';
      send(peer, text, size + 1, MSG_NOSIGNAL);
    }
    close(peer);
  }
}
