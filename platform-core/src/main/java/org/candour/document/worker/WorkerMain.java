package org.candour.document.worker;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.candour.document.worker.UnreadableFileException.Reason;

/**
 * The worker process. It reads a file and a task from its input, answers, and waits for the next.
 */
final class WorkerMain {
  static final int READY = 1;

  private WorkerMain() {}

  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    OutputStream out = new BufferedOutputStream(System.out, 1 << 16);
    System.setOut(System.err); // a library that prints must not corrupt an answer
    endWithService();
    volunteerForOomKiller();
    out.write(READY);
    out.flush();
    DataInputStream in = new DataInputStream(System.in);
    while (in.read() == READY) {
      answer(in, out);
    }
  }

  private static void answer(DataInputStream in, OutputStream out)
      throws IOException, ClassNotFoundException {
    byte[] content = new byte[in.readInt()];
    in.readFully(content);
    Object answer = run((FileTask<?, ?>) new ObjectInputStream(in).readObject(), content);
    ObjectOutputStream objects = new ObjectOutputStream(out);
    objects.writeObject(answer);
    objects.flush();
  }

  private static Object run(FileTask<?, ?> task, byte[] content) {
    try {
      return task.run(content);
    } catch (IOException | RuntimeException | StackOverflowError damaged) {
      return new UnreadableFileException(Reason.DAMAGED);
    } catch (Exception refusal) {
      return refusal;
    }
  }

  /** A worker that hangs would not notice that its input has closed. */
  private static void endWithService() {
    ProcessHandle service = ProcessHandle.current().parent().orElseThrow();
    var unused = service.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
  }

  /** If the machine or container runs out of memory, Linux ends a worker before the service. */
  private static void volunteerForOomKiller() {
    try {
      Files.writeString(Path.of("/proc/self/oom_score_adj"), "1000", StandardOpenOption.WRITE);
    } catch (IOException notLinux) {
      // the heap is limited all the same
    }
  }
}
