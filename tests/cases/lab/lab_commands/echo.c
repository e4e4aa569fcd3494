// Answers Maelstrom's init and echo requests.
#include <stdio.h>
#include <string.h>

int main(void) {
  char line[999], from[99], to[99], type[99], text[99] = "";
  int id = 0;
  while (fgets(line, sizeof line, stdin)) {
    sscanf(strstr(line, "\"src\":"), "\"src\": \"%98[^\"]", from);
    sscanf(strstr(line, "\"dest\":"), "\"dest\": \"%98[^\"]", to);
    sscanf(strstr(line, "\"type\":"), "\"type\": \"%98[^\"]", type);
    sscanf(strstr(line, "\"msg_id\":"), "\"msg_id\": %d", &id);
    printf("{\"src\": \"%s\", \"dest\": \"%s\", \"body\": {", to, from);
    if (strcmp(type, "echo") == 0) {
      sscanf(strstr(line, "\"echo\":"), "\"echo\": \"%98[^\"]", &text[0]);
      printf("\"echo\": \"%s\", ", text);
    }
    printf("\"type\": \"%s_ok\", \"in_reply_to\": %d}}\n", type, id);
    fflush(stdout);
  }
}
