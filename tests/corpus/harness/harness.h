// The shared part of the corpus programs, each of which keeps a set of positive numbers.
//
// A program defines the hooks that contain its bug. The others default to a correct append-only log
// behind a correct server. Any unexpected error aborts the program.
#pragma once
#ifndef __cplusplus  // the checks of C++ headers read this file too

#include <assert.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { kMostNumbers = 4096, kLongestLine = 1 << 17 };

extern bool fixed;  // selects the corrected twin
extern int numbers[kMostNumbers], count;
extern int log_file;
extern pthread_mutex_t lock;  // held during add()

// The hooks for storage.
void recover(void);
void add(int number);       // the harness then calls remember() and acknowledge()
extern bool is_concurrent;  // each add() runs in its own thread

// The hooks for TCP. A request is a line with a number, or with 0 to read the set.
void bind_listener(int listener);
void send_request(int link, int number);
int receive_request(int link);  // returns -1 if the connection has ended
void send_reply(int link, const char* line);
extern bool reads_often;  // the first client only reads

void remember(int number);  // adds it to `numbers`, unless it is there
void acknowledge(void);     // replies to this thread's request, once

// Files of numbers.
int open_file(const char* path, int flags);  // creates it if necessary
void put(int file, const void* bytes, size_t size);
void append(int file, int number);
void put_numbers(int file);
void sync_and_close(int file);
void sync_directory(void);
void write_synced(const char* path);  // truncates it, and writes all numbers
void replace(const char* path);       // with all numbers, atomically and durably
bool load(const char* path);          // returns whether the file exists
void open_log(void);                  // loads and opens the file "log"
void append_synced(int number);       // to the log

// Sockets.
void reuse_address(int listener);
void bind_port(int listener);
void send_text(int link, const char* text);
bool receive_line(int link, char* line);

// The modes. The first two pass each request to handle().
struct Request {
  int number, peer, id;
  void (*reply)(const struct Request* request, const char* list);
};
void handle(struct Request request);
void run_node(void);
void run_server(void);
void run_client(const char* server);

#endif
