package org.candour.deploy.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.candour.deploy.settings.StartupException;

/** The MariaDB binaries bundled beside the launcher, which are treated as read-only. */
record MariaDbBinaries(Path folder) {

  static MariaDbBinaries in(Path folder) throws StartupException {
    Path wanted = folder.toAbsolutePath().normalize();
    boolean supported =
        System.getProperty("os.name").equals("Linux")
            && System.getProperty("os.arch").equals("amd64");
    if (!supported || !Files.isExecutable(wanted.resolve("bin/mariadbd"))) {
      throw new StartupException(
          "No embedded database server in "
              + wanted
              + ". It is only available for Linux x86-64; on other platforms set"
              + " candour.db.url to a MySQL or MariaDB server.");
    }
    return new MariaDbBinaries(wanted);
  }

  List<String> server(String... options) {
    List<String> command = command(folder, "bin/mariadbd", options);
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
    List<String> command = command(Path.of("."), "scripts/mariadb-install-db", options);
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
