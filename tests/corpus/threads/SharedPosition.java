// Each record has its own lock, but all threads share the position of the file.
//   cluster: --cluster registers.json --nemesis stall
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;

class SharedPosition extends Registers {
  private final Object[] locks = {new Object(), new Object(), new Object()};
  private final RandomAccessFile file = new RandomAccessFile("records", "rw");

  SharedPosition() throws IOException {
    file.setLength(4096);
  }

  String handle(Request request) throws IOException {
    synchronized (fixed ? file : locks[request.key()]) {
      ByteBuffer record = ByteBuffer.allocate(4);
      file.seek(4 * request.key());
      file.readFully(record.array());
      int value = record.getInt(0);
      if (request.apply(value) != value) {
        file.seek(4 * request.key());
        file.write(record.putInt(request.apply(value)).array());
      }
      return request.response(value);
    }
  }

  public static void main(String[] args) throws IOException {
    new SharedPosition().serve(args[0]);
  }
}
