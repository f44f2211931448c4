package org.candour.deploy.benchmark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads the processor time that a service, its JIT compiler and its database have used. Linux only.
 */
public final class ProcessorClock {
  private static final int MILLIS_PER_TICK = 10;

  /**
   * The position of the user time after the name in a thread's stat file. The system time follows.
   */
  private static final int USER_TIME = 11;

  private final ProcessHandle service;

  /** By thread, because the JVM ends compiler threads that are idle. */
  private final Map<Path, Long> compilerTicks = new HashMap<>();

  /**
   * Processor time in milliseconds.
   *
   * @param jvm the JVM's time, with garbage collection but without compilation
   */
  public record Times(long jvm, long compiler, long database) {
    Times minus(Times other) {
      return new Times(jvm - other.jvm, compiler - other.compiler, database - other.database);
    }

    Times plus(Times other) {
      return new Times(jvm + other.jvm, compiler + other.compiler, database + other.database);
    }

    /** Returns the compiler's share of the Java process's time. */
    double compilerShare() {
      return (double) compiler / Math.max(1, jvm + compiler);
    }
  }

  public ProcessorClock(ProcessHandle service) {
    this.service = service;
  }

  public Times read() {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + service.pid() + "/task"))) {
      threads.forEach(this::readThread);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    long compiler =
        MILLIS_PER_TICK * compilerTicks.values().stream().mapToLong(Long::longValue).sum();
    return new Times(
        millis(Stream.of(service)) - compiler,
        compiler,
        millis(service.descendants().filter(ProcessorClock::isDatabase)));
  }

  /** The service also starts other processes, such as its daily backup. */
  private static boolean isDatabase(ProcessHandle process) {
    return process.info().command().filter(command -> command.endsWith("mariadbd")).isPresent();
  }

  private void readThread(Path thread) {
    try {
      String stat = Files.readString(thread.resolve("stat"));
      if (stat.contains(" CompilerThre)")) { // Linux keeps 15 characters of a name
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        compilerTicks.put(
            thread, Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[USER_TIME + 1]));
      }
    } catch (IOException ended) {
      // the thread has ended since it was listed
    }
  }

  private static long millis(Stream<ProcessHandle> processes) {
    return processes
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .mapToLong(Duration::toMillis)
        .sum();
  }
}
