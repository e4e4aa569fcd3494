// The event loop of the nodes in protocols/. Their messages to each other are lists of integers.
#pragma once
#ifndef __cplusplus  // the checks of C++ headers read this file too

#include <assert.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { kMostNodes = 8, kMostIntegers = 1 << 15, kLongestText = 1 << 19 };

struct Caller {
  int client, id;
};

extern int self, nodes;
extern long now, wake_at;  // in milliseconds; `on_timer` runs after init, and then at wake_at

void run_loop(const char* selected_bug, void (*on_message)(void), void (*on_timer)(void));
bool bug(const char* name);

// These read the current message.
bool is(const char* type);
const char* value_of(const char* key);    // returns the text from the value to the end of the line
int integer(const char* key);             // returns the first one after the key
int integers(const char* key, int* out);  // of a flat list or object; returns their number
struct Caller caller(void);

// Text for the further fields of the next reply or call.
void print_fields(const char* format, ...);
void print_list(const int* items, int size);

void answer(struct Caller to, const char* type);
void refuse(struct Caller to, int code);
void send_data(int node, const char* type, const void* data, size_t bytes);
// Waits for the service's reply, which becomes the current message. Returns false for an error.
bool call(const char* service, const char* type);

#endif
