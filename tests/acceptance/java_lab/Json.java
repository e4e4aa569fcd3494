/** Reads a string or a number from a message. */
class Json {
  static String field(String line, String key) {
    return line.split("\"" + key + "\": *\"?")[1].split("[\",}]")[0];
  }
}
