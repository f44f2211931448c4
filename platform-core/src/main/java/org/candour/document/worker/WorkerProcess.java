package org.candour.document.worker;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.commons.io.input.BoundedInputStream;

/** The service's end of one worker. It is used by one thread at a time. */
final class WorkerProcess {
  private static final Logger LOG = Logger.getLogger(WorkerProcess.class.getName());
  private static final Duration START_LIMIT = Duration.ofSeconds(60);
  private static final long MAX_ANSWER_BYTES = 128L << 20;

  /**
   * An answer comes from a process that has read untrusted input, so it may hold only plain data.
   */
  private static final ObjectInputFilter PLAIN_DATA =
      ObjectInputFilter.Config.createFilter(
          String.join(
              ";",
              "maxdepth=20",
              "maxrefs=4000000",
              "maxarray=" + MAX_ANSWER_BYTES,
              "org.candour.document.**",
              "java.lang.*",
              "java.util.CollSer",
              "java.util.ImmutableCollections$*",
              "java.util.Collections$EmptyList",
              "!*"));

  private final Process process;

  /** Completing this ends the worker, and cancelling it lets the worker live. */
  private CompletableFuture<Boolean> timer = new CompletableFuture<>();

  /** Thrown when the worker ended without an answer. */
  static final class EndedException extends Exception {
    private static final long serialVersionUID = 1L;
    final boolean outOfMemory;

    EndedException(boolean outOfMemory) {
      this.outOfMemory = outOfMemory;
    }
  }

  private WorkerProcess(Process process) {
    this.process = process;
  }

  static WorkerProcess start(long heapMegabytes) throws WorkerUnavailableException {
    try {
      WorkerProcess worker = new WorkerProcess(WorkerCommand.withHeap(heapMegabytes).start());
      worker.endAfter(START_LIMIT);
      if (worker.process.getInputStream().read() != WorkerMain.READY || !worker.keep()) {
        throw new IOException("It exited with status " + worker.end());
      }
      return worker;
    } catch (IOException e) {
      LOG.log(Level.SEVERE, "Cannot start a worker process to read uploaded files", e);
      throw new WorkerUnavailableException("No worker could be started");
    }
  }

  /** Ends the worker after this time, unless {@link #keep} is called first. */
  void endAfter(Duration time) {
    timer = new CompletableFuture<>();
    var unused =
        timer
            .completeOnTimeout(true, time.toNanos(), TimeUnit.NANOSECONDS)
            .thenRun(process.toHandle()::destroyForcibly);
  }

  /** Stops the timer, and returns whether the worker can still be used. */
  boolean keep() {
    return timer.cancel(false) && process.isAlive();
  }

  /** Ends the worker now, and returns its exit status. */
  int end() {
    return process.destroyForcibly().onExit().join().exitValue();
  }

  /**
   * Returns the task's result, or the exception that it threw.
   *
   * @throws IOException if the file could not be sent
   */
  Object run(FileContent file, FileTask<?, ?> task, Duration timeLimit)
      throws IOException, EndedException {
    send(file, task, timeLimit);
    endAfter(timeLimit);
    try {
      ObjectInputStream answer =
          new ObjectInputStream(
              BoundedInputStream.builder()
                  .setInputStream(process.getInputStream())
                  .setMaxCount(MAX_ANSWER_BYTES)
                  .get());
      answer.setObjectInputFilter(PLAIN_DATA);
      return answer.readObject();
    } catch (IOException | ClassNotFoundException noAnswer) {
      LOG.log( // the message may quote the file
          Level.WARNING,
          "A worker gave no usable answer: {0}",
          timer.isDone() ? "it reached its time limit" : noAnswer.getClass().getName());
      throw new EndedException(end() == WorkerCommand.OUT_OF_MEMORY);
    }
  }

  /** Sending is timed separately, so that a slow store does not count against the file. */
  private void send(FileContent file, FileTask<?, ?> task, Duration timeLimit) throws IOException {
    endAfter(timeLimit.plus(START_LIMIT));
    try {
      DataOutputStream out = new DataOutputStream(process.getOutputStream());
      out.write(WorkerMain.READY);
      out.writeInt(Math.toIntExact(file.length()));
      int header = out.size();
      file.source().writeTo(out);
      if (out.size() - header != file.length()) {
        throw new IOException("A file does not have its recorded length");
      }
      ObjectOutputStream objects = new ObjectOutputStream(out);
      objects.writeObject(task);
      objects.flush();
      timer.cancel(false);
    } catch (IOException | RuntimeException e) {
      end();
      throw e;
    }
  }
}
