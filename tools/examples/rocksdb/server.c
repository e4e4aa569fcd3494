// Stores each line as a key, except for the commands "list" and "flush". Usage: server OPTIONS
#include <netinet/in.h>
#include <pthread.h>
#include <rocksdb/c.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static rocksdb_t* db;
static rocksdb_column_family_handle_t* numbers;

static void exit_on(const char* error) {
  if (error == NULL) return;
  fprintf(stderr, "error: %s\n", error);
  _exit(1);
}

static void open_database(const char* text) {
  char* error = NULL;
  rocksdb_options_t* options = rocksdb_options_create();
  rocksdb_get_options_from_string(rocksdb_options_create(), text, options, &error);
  exit_on(error);
  const char* names[] = {"default", "numbers"};
  const rocksdb_options_t* each[] = {options, options};
  rocksdb_column_family_handle_t* families[2];
  db = rocksdb_open_column_families(options, "db", 2, names, each, families, &error);
  exit_on(error);
  numbers = families[1];
}

static void add(const char* key) {
  static const char value[6000];  // more than a page, so that a power loss can tear it
  char* error = NULL;
  rocksdb_writeoptions_t* options = rocksdb_writeoptions_create();
  rocksdb_writeoptions_set_sync(options, 1);
  rocksdb_put_cf(db, options, numbers, key, strlen(key), value, sizeof value, &error);
  exit_on(error);
  rocksdb_writeoptions_destroy(options);
}

static void flush(void) {
  char* error = NULL;
  rocksdb_flushoptions_t* options = rocksdb_flushoptions_create();
  rocksdb_flush_cf(db, options, numbers, &error);
  exit_on(error);
  rocksdb_flushoptions_destroy(options);
}

static void list(int client) {
  rocksdb_readoptions_t* options = rocksdb_readoptions_create();
  rocksdb_iterator_t* keys = rocksdb_create_iterator_cf(db, options, numbers);
  for (rocksdb_iter_seek_to_first(keys); rocksdb_iter_valid(keys); rocksdb_iter_next(keys)) {
    size_t size = 0;
    const char* key = rocksdb_iter_key(keys, &size);
    dprintf(client, "%.*s ", (int)size, key);
  }
  char* error = NULL;
  rocksdb_iter_get_error(keys, &error);
  exit_on(error);
  rocksdb_iter_destroy(keys);
  rocksdb_readoptions_destroy(options);
}

static void* serve(void* client) {
  for (char line[32]; fgets(line, sizeof line, client) && strchr(line, '\n');) {
    line[strlen(line) - 1] = '\0';
    if (strcmp(line, "list") == 0) {
      list(fileno(client));
    } else if (strcmp(line, "flush") == 0) {
      flush();
    } else {
      add(line);
    }
    dprintf(fileno(client), "\n");
  }
  fclose(client);
  return NULL;
}

int main(int argc, char** argv) {
  signal(SIGPIPE, SIG_IGN);
  open_database(argc > 1 ? argv[1] : "");
  const struct sockaddr_in address = {AF_INET, htons(7000)};
  const int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, (const void*)&address, sizeof address) || listen(listener, 16)) return 1;
  for (pthread_t thread;;) {
    FILE* client = fdopen(accept(listener, NULL, NULL), "r");
    if (client && pthread_create(&thread, NULL, serve, client) == 0) pthread_detach(thread);
  }
}
