package org.candour.deploy.database;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.deploy.settings.StartupException;

/** The programs of one MariaDB, bundled or installed, which are treated as read-only. */
public final class MariaDbBinaries {
  private final Path folder;
  private final String server;
  private final String installer;
  private final MariaDbVersion version;

  private MariaDbBinaries(Path folder, String server, String installer, MariaDbVersion version) {
    this.folder = folder;
    this.server = server;
    this.installer = installer;
    this.version = version;
  }

  /** Returns the programs under a directory, failing unless its server runs and is supported. */
  static MariaDbBinaries in(Path folder) throws StartupException {
    String server = find(folder, "mariadbd", "bin", "sbin", "libexec");
    MariaDbVersion version = versionOf(folder.resolve(server));
    if (version.isBefore(MariaDbVersion.OLDEST_SUPPORTED)) {
      throw new StartupException("MariaDB " + version + ", in " + folder + ", is too old.");
    }
    String installer = find(folder, "mariadb-install-db", "scripts", "bin");
    return new MariaDbBinaries(folder, server, installer, version);
  }

  /** Returns a program's path within the directory, which differs between packagers. */
  private static String find(Path folder, String program, String... places)
      throws StartupException {
    return Stream.of(places)
        .map(place -> place + "/" + program)
        .filter(path -> Files.isExecutable(folder.resolve(path)))
        .findFirst()
        .orElseThrow(() -> new StartupException("There is no " + program + " in " + folder + "."));
  }

  private static MariaDbVersion versionOf(Path server) throws StartupException {
    ProcessBuilder command = new ProcessBuilder(server.toString(), "--no-defaults", "--version");
    try (InputStream output = command.redirectErrorStream(true).start().getInputStream()) {
      String answer = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
      return MariaDbVersion.in(answer)
          .orElseThrow(
              () ->
                  new StartupException(
                      server + " is not a working MariaDB server. It says \"" + answer + "\"."));
    } catch (IOException e) {
      throw new StartupException(server + " cannot be run: " + e.getMessage() + ".", e);
    }
  }

  Path folder() {
    return folder;
  }

  MariaDbVersion version() {
    return version;
  }

  /** Returns the command-line client. */
  public Path client() {
    return folder.resolve("bin/mariadb");
  }

  List<String> server(String... options) {
    List<String> command = command(folder, server, options);
    if (System.getProperty("user.name").equals("root")) {
      command.add("--user=root"); // the server refuses to run as root without this option
    }
    return command;
  }

  /**
   * Builds a process with its own temporary directory beside the data. In a shared one, a starting
   * server would delete another server's files.
   */
  static ProcessBuilder process(List<String> command, Path data) throws IOException {
    Path tempDir = Files.createDirectories(data.resolveSibling("temporary"));
    ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
    process.environment().put("TMPDIR", tempDir.toString());
    return process;
  }

  /**
   * Builds the process that initialises a data directory. The script splits its base directory at
   * spaces, so it runs there. With {@code --user}, it would split the data directory too.
   */
  ProcessBuilder installer(Path data, String... options) throws IOException {
    List<String> command = command(Path.of("."), installer, options);
    command.add("--datadir=" + data);
    return process(command, data).directory(folder.toFile());
  }

  private static List<String> command(Path base, String program, String... options) {
    List<String> command = new ArrayList<>();
    command.add(base.resolve(program).toString());
    command.add("--no-defaults");
    command.addAll(List.of(options));
    command.add("--basedir=" + base);
    return command;
  }
}
