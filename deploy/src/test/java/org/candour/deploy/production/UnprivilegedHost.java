package org.candour.deploy.production;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.candour.deploy.launch.CommandRun;

/**
 * A scratch directory, and processes that run in it as a user other than root: the test's own user,
 * or {@code nobody} if that is root. The directory is outside the checkout, which {@code nobody}
 * may be unable to read, and whose path may be too long for a socket or have a space.
 */
final class UnprivilegedHost implements AutoCloseable {
  private static final int NOBODY = 65534;
  private static final Duration TIME_TO_START = Duration.ofMinutes(20);

  private final Path logs;
  private final Path folder;
  private final boolean root;
  private final Deque<Server> servers = new ArrayDeque<>();

  /** The servers' output goes to {@code logs}, which is kept. */
  UnprivilegedHost(Path logs) throws IOException {
    this.logs = Files.createDirectories(logs);
    folder = Files.createTempDirectory(Path.of("/tmp"), "candour-");
    root = id("uid") == 0;
    own(folder);
    directory("tmp");
  }

  /** A process that runs until it is stopped. */
  record Server(Process process, Path log) {
    static Server start(ProcessBuilder command, Path log) throws IOException {
      return new Server(
          command.redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
    }

    /** Waits for the condition, and fails with the server's output if it exits first. */
    Server await(Callable<Boolean> ready) throws IOException {
      Awaitility.await("the server that logs to " + log)
          .atMost(TIME_TO_START)
          .pollInterval(Duration.ofMillis(500))
          .until(() -> !process.isAlive() || ready.call());
      if (!process.isAlive()) {
        throw new IOException(log + ":\n" + Files.readString(log));
      }
      return this;
    }

    Server awaitPort(int port) throws IOException {
      return await(() -> isListening(port));
    }

    void stop() {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroy();
      try {
        process.onExit().orTimeout(2, TimeUnit.MINUTES).join();
      } catch (CompletionException e) {
        process.destroyForcibly().onExit().join();
      }
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Returns the user's {@code uid} or {@code gid}. */
  int id(String kind) throws IOException {
    return (Integer) Files.getAttribute(folder, "unix:" + kind);
  }

  Path path(String name) {
    return folder.resolve(name);
  }

  /**
   * Moves the paths in a shipped file, such as {@code /etc/candour}, into the scratch directory.
   */
  String relocate(String text) {
    return text.replaceAll("(?<![\\w/])/(etc|opt|var)/", folder + "$0");
  }

  /** Creates a directory, and any missing parents, for the user. */
  Path directory(String name) throws IOException {
    Path directory = folder;
    for (Path segment : Path.of(name)) {
      directory = own(Files.createDirectories(directory.resolve(segment)));
    }
    return directory;
  }

  /** Writes a file that only the user can read. */
  Path write(String name, String text) throws IOException {
    Path file = Files.writeString(path(name), text);
    return own(Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------")));
  }

  /** Gives the user a copy of a file or directory. */
  Path copy(Path source, String name) throws IOException, InterruptedException {
    Path copy = path(name);
    asTestUser("cp", "-R", source.toString(), copy.toString());
    asTestUser("chown", "-hR", id("uid") + ":" + id("gid"), copy.toString());
    return copy;
  }

  /** Returns a command for the user. It inherits no settings, so no proxy or cloud account. */
  ProcessBuilder command(Map<String, String> environment, List<String> words) {
    List<String> all = new ArrayList<>();
    if (root) {
      all.addAll(
          List.of(
              "setpriv",
              "--reuid=" + NOBODY,
              "--regid=" + NOBODY,
              "--clear-groups",
              "--no-new-privs"));
    }
    all.addAll(words);
    ProcessBuilder command = new ProcessBuilder(all).directory(folder.toFile());
    command.environment().clear();
    command
        .environment()
        .putAll(
            Map.of(
                "PATH",
                "/usr/local/bin:/usr/bin:/bin",
                "LANG",
                "C.UTF-8",
                "HOME",
                folder.toString(),
                // Keycloak would otherwise look for a directory service on the system bus.
                "DBUS_SYSTEM_BUS_ADDRESS",
                "unix:path=" + path("no-bus"),
                "TMPDIR",
                path("tmp").toString(),
                "JAVA_HOME",
                System.getProperty("java.home")));
    command.environment().putAll(environment);
    return command;
  }

  /** Starts a server, which runs until it is stopped or this host is closed. */
  Server start(String name, Map<String, String> environment, List<String> words)
      throws IOException {
    servers.push(Server.start(command(environment, words), logs.resolve(name + ".txt")));
    return servers.element();
  }

  private Path own(Path path) throws IOException {
    if (root) {
      Files.setAttribute(path, "unix:uid", NOBODY);
      Files.setAttribute(path, "unix:gid", NOBODY);
    }
    return path;
  }

  private static void asTestUser(String... words) throws IOException, InterruptedException {
    CommandRun.of(new ProcessBuilder(words)).expect(0);
  }

  private static boolean isListening(int port) {
    try {
      new Socket(InetAddress.getLoopbackAddress(), port).close();
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    servers.forEach(Server::stop);
    new ProcessBuilder("rm", "-rf", folder.toString()).inheritIO().start().onExit().join();
  }
}
