package org.candour.deploy.production;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.candour.deploy.launch.CommandRun;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.production.UnprivilegedHost.Server;

/** A MySQL or MariaDB server with binary logging and its own data directory. */
record BinlogServer(Path programs, int port, Server server) implements AutoCloseable {

  /** Starts a server from the binaries in this directory. */
  static BinlogServer start(Path programs) throws IOException, InterruptedException {
    Path data =
        Files.createDirectories(Path.of("target/it", "logging-" + UUID.randomUUID()))
            .toAbsolutePath();
    boolean maria = Files.exists(programs.resolve("bin/mariadbd"));
    List<String> install =
        maria
            ? command(
                programs.resolve("scripts/mariadb-install-db"),
                "--no-defaults",
                "--force",
                "--auth-root-authentication-method=normal",
                "--basedir=.")
            : command(programs.resolve("bin/mysqld"), "--no-defaults", "--initialize-insecure");
    install.add("--datadir=" + data.resolve("data"));
    // MariaDB's script splits its base directory at spaces and, if given a user, its data
    // directory.
    if (!maria) {
      asUser(install);
    }
    CommandRun.of(new ProcessBuilder(install).directory(programs.toFile()), "").expect(0);
    int port = RunningService.freePort();
    List<String> serve =
        command(
            programs.resolve(maria ? "bin/mariadbd" : "bin/mysqld"),
            "--no-defaults",
            "--datadir=" + data.resolve("data"),
            "--port=" + port,
            "--bind-address=127.0.0.1",
            "--socket=s", // in the data directory, whose absolute path may be too long
            "--log-bin=log",
            "--server-id=1",
            "--log-bin-trust-function-creators=1");
    serve.addAll(
        maria
            ? List.of("--basedir=" + programs)
            : List.of("--mysqlx=OFF", "--gtid-mode=ON", "--enforce-gtid-consistency=ON"));
    asUser(serve);
    Server server = Server.start(new ProcessBuilder(serve), data.resolve("server.log"));
    return new BinlogServer(programs, port, server.awaitPort(port));
  }

  private static List<String> command(Path program, String... options) {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(options));
    return command;
  }

  /** A database server refuses to run as root unless it is told to. */
  static void asUser(List<String> command) {
    if (System.getProperty("user.name").equals("root")) {
      command.add("--user=root");
    }
  }

  String url() {
    return "jdbc:mysql://127.0.0.1:"
        + port
        + "/candour?allowPublicKeyRetrieval=true&sslMode=DISABLED";
  }

  /** Executes SQL as the administrator, using the server's own client. */
  void run(String sql) throws IOException, InterruptedException {
    List<String> client =
        command(client(), "--no-defaults", "--host=127.0.0.1", "--port=" + port, "--user=root");
    CommandRun.of(new ProcessBuilder(client), sql).expect(0);
  }

  boolean isMariaDb() {
    return Files.exists(programs.resolve("bin/mariadb"));
  }

  Path client() {
    return programs.resolve(isMariaDb() ? "bin/mariadb" : "bin/mysql");
  }

  @Override
  public void close() {
    server.stop();
  }
}
