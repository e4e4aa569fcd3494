import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;

/** Generates ids from the node's name, its starting time and a counter. */
public class Node {
  public static void main(String[] arguments) throws IOException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    long start = System.currentTimeMillis(), count = 0;
    for (String line; (line = input.readLine()) != null; ) {
      String name = Json.field(line, "dest"), type = Json.field(line, "type");
      String id = String.format(", \"id\": \"%s-%d-%d\"", name, start, ++count);
      System.out.printf(
          "{\"src\": \"%s\", \"dest\": \"%s\", "
              + "\"body\": {\"type\": \"%s_ok\", \"in_reply_to\": %s%s}}%n",
          name, Json.field(line, "src"), type, Json.field(line, "msg_id"),
          type.equals("init") ? "" : id);
    }
  }
}
