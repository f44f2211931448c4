package org.candour.deploy.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a process's memory use, as the operating system reports it, in megabytes. */
final class ProcessMemory {
  private ProcessMemory() {}

  static double now(ProcessHandle process) throws IOException {
    return of(process, "VmRSS");
  }

  /** Returns the peak since the process started. */
  static double peak(ProcessHandle process) throws IOException {
    return of(process, "VmHWM");
  }

  private static double of(ProcessHandle process, String what) throws IOException {
    String status = Files.readString(Path.of("/proc", Long.toString(process.pid()), "status"));
    String kilobytes = status.replaceFirst("(?s).*" + what + ":\\s*(\\d+) kB.*", "$1");
    return Long.parseLong(kilobytes) / 1024.0;
  }
}
