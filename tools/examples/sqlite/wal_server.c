// Runs each line as SQL, like sqlite_server.py, while several threads checkpoint the database.
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static int add_row(void* rows, int count, char** values, char** names) {
  sqlite3_str_appendf(rows, "%s[%s]", sqlite3_str_length(rows) > 0 ? "," : "", values[0]);
  return 0;
}

// Responds only after a success, and if there is a client.
static int execute(sqlite3* db, const char* sql, FILE* client) {
  sqlite3_str* rows = sqlite3_str_new(db);
  const int status = sqlite3_exec(db, sql, add_row, rows, NULL);
  char* text = sqlite3_str_finish(rows);
  if (status != SQLITE_OK) {
    fprintf(stderr, "%s\n", sqlite3_errmsg(db));
  } else if (client != NULL) {
    dprintf(fileno(client), "[%s]\n", text != NULL ? text : "");
  }
  sqlite3_free(text);
  return status;
}

static sqlite3* open_database(void) {
  sqlite3* db = NULL;
  sqlite3_open("set.db", &db);
  sqlite3_busy_timeout(db, 500);
  execute(db, "pragma mmap_size = 100000000", NULL);
  return db;
}

static void* serve(void* client) {
  sqlite3* db = open_database();
  for (char sql[256]; fgets(sql, sizeof sql, client) && execute(db, sql, client) == SQLITE_OK;) {
    if (rand() % 2) execute(db, "pragma wal_checkpoint", NULL);
  }
  sqlite3_close(db);
  fclose(client);
  return NULL;
}

static void* maintain(void* db) {
  for (;; usleep(rand() % 20000)) {
    execute(db, rand() % 2 ? "pragma wal_checkpoint" : "select max(value) from numbers", NULL);
  }
}

int main(void) {
  signal(SIGPIPE, SIG_IGN);
  sqlite3* db = open_database();
  execute(db,
          "pragma journal_mode = wal; create table if not exists numbers"
          " (value integer primary key, padding as (zeroblob(900)) stored)",
          NULL);
  pthread_t thread;
  pthread_create(&thread, NULL, maintain, db);
  const struct sockaddr_in address = {AF_INET, htons(7000)};
  const int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, (const void*)&address, sizeof address) || listen(listener, 16)) return 1;
  for (;;) {
    FILE* client = fdopen(accept(listener, NULL, NULL), "r");
    if (client && pthread_create(&thread, NULL, serve, client) == 0) pthread_detach(thread);
  }
}
