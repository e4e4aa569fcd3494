// A proxy repeats a put on a new connection, as if closing the old one had cancelled the request.
//   cluster: --cluster proxy.json --nemesis delay
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

class AbandonedWrite extends Registers {
  private final Queue<Socket> idle = new ConcurrentLinkedQueue<>();

  String handle(Request request) throws IOException {
    boolean repeats = request.verb().equals("get") || (!fixed && request.verb().equals("put"));
    for (int attempts = repeats ? 2 : 1; attempts > 0; --attempts) {
      Socket link = idle.poll();
      try {
        if (link == null) link = new Socket("db1", 7000);
        link.setSoTimeout(300);
        link.getOutputStream().write((request.line() + "\n").getBytes());
        String response = readLine(new BufferedInputStream(link.getInputStream()));
        idle.add(link);
        return response;
      } catch (IOException error) {
        if (link != null) link.close();
      }
    }
    return "unknown";
  }

  static class Database extends Registers {
    private final int[] values = new int[KEYS];

    synchronized String handle(Request request) {
      int value = values[request.key()];
      values[request.key()] = request.apply(value);
      return request.response(value);
    }
  }

  public static void main(String[] args) throws IOException {
    (args.length > 1 ? new Database() : new AbandonedWrite()).serve(args[0]);
  }
}
