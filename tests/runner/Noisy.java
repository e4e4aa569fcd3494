// Answers each line from a thread pool, with clocks, randomness and identity hashes.
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

public class Noisy {
  static volatile int[] litter;

  static void reply(String line) {
    litter = new int[50000];
    System.err.println(Thread.currentThread().getName() + " " + new Object());
    System.out.println(UUID.randomUUID() + " " + System.nanoTime() + " " + line);
  }

  public static void main(String[] arguments) {
    ScheduledExecutorService pool = Executors.newScheduledThreadPool(3);
    for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
      String line = input.nextLine();
      pool.schedule(() -> reply(line), (long) (Math.random() * 2000), TimeUnit.MICROSECONDS);
    }
  }
}
