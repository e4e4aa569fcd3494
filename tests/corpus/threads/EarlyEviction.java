// A write-back cache removes an entry before it is in the file, so a miss loads the old value.
//   cluster: --cluster registers.json --nemesis stall
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.LinkedHashMap;
import java.util.Map;

class EarlyEviction extends Registers {
  private final Map<Integer, Integer> cache = new LinkedHashMap<>();
  private final FileChannel file;

  EarlyEviction() throws IOException {
    file = new RandomAccessFile("records", "rw").getChannel();
  }

  private int load(int key) throws IOException {
    ByteBuffer record = ByteBuffer.allocate(4);
    file.read(record, 4 * key);
    return record.getInt(0);
  }

  private void save(int key, int value) throws IOException {
    file.write(ByteBuffer.allocate(4).putInt(0, value), 4 * key);
  }

  private void evict() throws IOException {
    int key, value;
    synchronized (cache) {
      if (cache.size() < KEYS) return;
      key = cache.keySet().iterator().next();
      value = cache.remove(key);
      if (fixed) save(key, value);
    }
    if (!fixed) save(key, value);
  }

  String handle(Request request) throws IOException {
    int key = request.key(), value;
    synchronized (cache) {
      value = cache.containsKey(key) ? cache.get(key) : load(key);
      cache.put(key, request.apply(value));
    }
    evict();
    return request.response(value);
  }

  public static void main(String[] args) throws IOException {
    new EarlyEviction().serve(args[0]);
  }
}
