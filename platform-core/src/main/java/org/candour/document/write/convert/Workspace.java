package org.candour.document.write.convert;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.commons.io.file.PathUtils;
import org.candour.document.read.text.TextExtractor;

/**
 * A private temporary folder in which LibreOffice runs, with macros and links switched off. A file
 * is in it, unencrypted, only while it is being converted.
 */
final class Workspace implements AutoCloseable {
  private static final String PREFIX = "candour-convert-";
  static final String SETTINGS = "/document/libreoffice-settings.xcu";

  private final Path program;
  private final Path folder;

  /** The command that runs another without a network, where the kernel lets this user do so. */
  private static final class NetworkIsolation {
    static final List<String> COMMAND =
        OfficeConverter.onPath("unshare")
            .map(unshare -> List.of(unshare.toString(), "--map-current-user", "--net"))
            .filter(NetworkIsolation::works)
            .orElse(List.of());

    private static boolean works(List<String> prefix) {
      List<String> trial = new ArrayList<>(prefix);
      trial.add("true");
      try {
        run(new ProcessBuilder(trial), Duration.ofSeconds(10));
        return true;
      } catch (IOException | TimeoutException e) {
        return false;
      }
    }
  }

  private Workspace(Path program, Path folder) {
    this.program = program;
    this.folder = folder;
  }

  static boolean isolatesNetwork() {
    return !NetworkIsolation.COMMAND.isEmpty();
  }

  static Workspace create(Path program) throws IOException {
    Path folder = Files.createTempDirectory(PREFIX + ProcessHandle.current().pid() + "-");
    removeAbandoned(Objects.requireNonNull(folder.getParent()));
    Path user = Files.createDirectories(folder.resolve("profile/user"));
    try (InputStream settings = Workspace.class.getResourceAsStream(SETTINGS)) {
      Files.copy(Objects.requireNonNull(settings), user.resolve("registrymodifications.xcu"));
    }
    return new Workspace(program, folder);
  }

  /** Removes the folders of services that were killed during a conversion. */
  private static void removeAbandoned(Path temporary) throws IOException {
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(temporary, PREFIX + "*")) {
      for (Path other : folders) {
        String owner = other.getFileName().toString().substring(PREFIX.length()).split("-", -1)[0];
        if (owner.matches("\\d{1,18}")
            && ProcessHandle.of(Long.parseLong(owner)).isEmpty()
            && !Files.isSymbolicLink(other)
            && Files.isWritable(other)) {
          PathUtils.deleteDirectory(other);
        }
      }
    }
  }

  /** Converts a file to the format with the target extension. */
  byte[] convert(byte[] file, String extension, String filter, String target, Duration timeLimit)
      throws IOException, TimeoutException {
    return convert(file, extension, filter, target, timeLimit, NetworkIsolation.COMMAND);
  }

  /** Converts a file, with LibreOffice started through another command. */
  byte[] convert(
      byte[] file,
      String extension,
      String filter,
      String target,
      Duration timeLimit,
      List<String> prefix)
      throws IOException, TimeoutException {
    Path work = Files.createDirectory(folder.resolve("work"));
    try {
      Path input = Files.write(work.resolve("file." + extension), file);
      List<String> command = new ArrayList<>(prefix);
      command.addAll(
          List.of(
              program.toString(),
              "-env:UserInstallation=" + folder.resolve("profile").toUri(),
              "--headless",
              "--norestore",
              "--nolockcheck",
              "--infilter=" + filter,
              "--convert-to",
              target,
              "--outdir",
              work.resolve("out").toString(),
              input.toString()));
      ProcessBuilder process = new ProcessBuilder(command).directory(work.toFile());
      process.environment().keySet().retainAll(List.of("PATH")); // the rest may hold secrets
      process.environment().put("HOME", folder.toString());
      process.environment().put("TMPDIR", work.toString());
      process.environment().put("LANG", "en_GB.UTF-8");
      process.environment().put("TZ", "Europe/London");
      run(process, timeLimit);
      Path output = work.resolve("out/file." + target);
      if (Files.size(output) > TextExtractor.MAX_FILE_BYTES) {
        throw new IOException("the converted file is too large");
      }
      return Files.readAllBytes(output);
    } finally {
      PathUtils.deleteDirectory(work);
    }
  }

  static void run(ProcessBuilder command, Duration timeLimit) throws IOException, TimeoutException {
    Process process = command.redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start();
    try {
      process.getOutputStream().close();
      if (!process.waitFor(timeLimit.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new TimeoutException();
      }
      if (process.exitValue() != 0) {
        throw new IOException("exit status " + process.exitValue());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      if (process.isAlive()) { // soffice is a launcher, so its children do the work
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
      }
    }
  }

  @Override
  public void close() throws IOException {
    PathUtils.deleteDirectory(folder);
  }
}
