// The protocol of the corpus's register servers, and its implementation in C.
//
// A request is the line "get|put|cas KEY OLD NEW". The response is "ok VALUE", "mismatch", "error"
// if the request had no effect, or "unknown". A register starts at 0.
#pragma once
#ifndef __cplusplus  // the checks of C++ headers read this file too

#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { kKeys = 3, kLine = 64 };

struct Request {
  char line[kLine], verb[4];
  int key, old, next;
};
typedef void Handler(const struct Request* request, char* response);

extern bool fixed;  // selects the corrected twin

struct Request parse(const char* line);
bool is_read(const struct Request* request);
// Writes the response, and returns the register's new value.
int apply(const struct Request* request, int value, char* response);
Handler store;  // a correct one, in memory

int bind_socket(int type);
int dial(const char* host, int type, int timeout_ms);  // returns -1 after an error
// Connects if `link` is -1. After an error, it closes the link and returns false.
bool call(int* link, const char* host, const char* line, char* response);
// Gives each connection a thread.
void serve(const char* version, Handler* handler);

#endif
