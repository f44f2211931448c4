package org.candour.document.worker;

import java.io.File;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/**
 * The command that starts a worker, with the service's Java and libraries but none of its settings.
 */
final class WorkerCommand {
  /** The exit status that {@code ExitOnOutOfMemoryError} gives. */
  static final int OUT_OF_MEMORY = 3;

  /** What fonts and file names depend on. Any other variable may hold a secret. */
  private static final List<String> ENVIRONMENT =
      List.of("LANG", "LC_ALL", "LC_CTYPE", "HOME", "SystemRoot");

  private WorkerCommand() {}

  static ProcessBuilder withHeap(long megabytes) {
    String temporary = System.getProperty("java.io.tmpdir", ".");
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home", ""), "bin", "java").toString(),
            "-Xmx" + megabytes + "m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+UseSerialGC",
            "-XX:NewRatio=7", // a large file must fit in the old generation
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            // The output carries the answers, and a dump would put the file on disk.
            "-Xlog:disable",
            "-XX:+DisplayVMOutputToStderr",
            "-XX:+SuppressFatalErrorMessage",
            "-XX:-CreateCoredumpOnCrash",
            "-Djava.awt.headless=true",
            "-Djava.io.tmpdir=" + temporary,
            "-Dpdfbox.fontcache=" + temporary,
            "-cp",
            classPath(),
            WorkerMain.class.getName());
    command.environment().keySet().retainAll(ENVIRONMENT);
    return command.redirectError(
        ProcessBuilder.Redirect.DISCARD); // parsers' messages quote the file
  }

  /** The application server and the launcher both load the application with a loader of its own. */
  private static String classPath() {
    return WorkerMain.class.getClassLoader() instanceof URLClassLoader application
        ? Stream.of(application.getURLs())
            .map(url -> FileUtils.toFile(url).getPath())
            .collect(Collectors.joining(File.pathSeparator))
        : System.getProperty("java.class.path", "");
  }
}
