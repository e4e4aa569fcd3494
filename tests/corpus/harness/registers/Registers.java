// Serves the protocol of registers.h.
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;

abstract class Registers {
  static final int KEYS = 3;
  boolean fixed; // selects the corrected twin

  record Request(String line, String verb, int key, int old, int next) {
    boolean mismatches(int value) {
      return verb.equals("cas") && value != old;
    }

    int apply(int value) {
      return verb.equals("get") || mismatches(value) ? value : next;
    }

    String response(int value) {
      return mismatches(value) ? "mismatch" : "ok " + apply(value);
    }
  }

  abstract String handle(Request request) throws IOException;

  // Unlike BufferedReader, this returns no incomplete line.
  static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next; (next = in.read()) != '\n'; line.append((char) next)) {
      if (next < 0) throw new EOFException();
    }
    return line.toString();
  }

  private void converse(Socket link) {
    try (link) {
      for (InputStream in = new BufferedInputStream(link.getInputStream()); ; ) {
        String line = readLine(in);
        String[] words = line.split(" ");
        Request request = new Request(line, words[0], Integer.parseInt(words[1]),
            Integer.parseInt(words[2]), Integer.parseInt(words[3]));
        link.getOutputStream().write((handle(request) + "\n").getBytes());
      }
    } catch (IOException ended) {
      // The peer connects again.
    }
  }

  void serve(String version) throws IOException {
    fixed = version.equals("fixed");
    for (ServerSocket listener = new ServerSocket(7000); ; ) {
      Socket link = listener.accept();
      new Thread(() -> converse(link)).start();
    }
  }
}
