// A unique-ids node. Its argument says how it derives the prefix of its ids during start-up.
#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const char* mode;
static long number;
static double real;
static int ends[2];
static struct timespec date;
static struct timeval coarse;

static int is(const char* name) { return strcmp(mode, name) == 0; }

static void start_up(void) {
  if (is("random")) getrandom(&number, sizeof number, 0);
  if (is("pid")) number = getpid();
  if (is("seconds")) number = time(NULL);
  if (is("timeval")) gettimeofday(&coarse, NULL);
  if (strstr(mode, "date")) clock_gettime(CLOCK_REALTIME, &date);
  const long nanoseconds = date.tv_sec * 1000000000 + date.tv_nsec;
  if (is("date_ns")) number = nanoseconds;
  if (is("date_ms")) number = nanoseconds / 1000000;
  if (is("date_quotient")) real = nanoseconds / 1e9;
  if (is("date_sum")) real = date.tv_sec + date.tv_nsec / 1e9;
  if (is("date_logged")) fprintf(stderr, "%ld\n", nanoseconds);
  if (is("date_piped") && pipe(ends) == 0) write(ends[1], &nanoseconds, sizeof nanoseconds);
  FILE* file = is("file") ? fopen("start-0", "r") : NULL;
  while (file && fgetc(file) != EOF) ++number;
  DIR* folder = is("listing") ? opendir(".") : NULL;
  while (folder && readdir(folder)) ++number;
}

static void record_start(void) {
  char name[32];
  sprintf(name, "start-%ld", is("listing") ? number : 0);
  FILE* file = fopen(name, "a");
  if (is("late_file")) number = ftell(file);
  if (is("date_piped")) read(ends[0], &number, sizeof number);
  if (is("late_random")) getrandom(&number, sizeof number, 0);
  fputc('.', file);
  fclose(file);
  sync();
  fprintf(stderr, "prefix %ld\n", number);
}

int main(int count, char** arguments) {
  mode = arguments[count - 1];
  start_up();
  char line[999], from[16], self[16];
  for (int ids = 0; fgets(line, sizeof line, stdin); fflush(stdout)) {
    sscanf(strstr(line, "\"src\":"), "\"src\": \"%15[^\"]", from);
    sscanf(strstr(line, "\"dest\":"), "\"dest\": \"%15[^\"]", self);
    printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"in_reply_to\":%d,\"type\":", self, from,
           atoi(strstr(line, "\"msg_id\":") + 9));
    if (strstr(line, "\"init\"")) {
      record_start();
      puts("\"init_ok\"}}");
      continue;
    }
    printf("\"generate_ok\",\"id\":\"%s %ld %a %ld.%ld %ld.%ld %d\"}}\n", is("random") ? "" : self,
           number, real, date.tv_sec, date.tv_nsec, coarse.tv_sec, coarse.tv_usec, ++ids);
  }
}
