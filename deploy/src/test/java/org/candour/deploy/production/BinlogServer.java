package org.candour.deploy.production;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.candour.deploy.launch.RunningService;

/** A MySQL or MariaDB server with binary logging and its own data directory. */
record BinlogServer(Path programs, Path data, int port, Process process) implements AutoCloseable {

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
    done(new ProcessBuilder(install).directory(programs.toFile()), data, "");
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
    Process process =
        new ProcessBuilder(serve)
            .redirectErrorStream(true)
            .redirectOutput(data.resolve("server.log").toFile())
            .start();
    BinlogServer server = new BinlogServer(programs, data, port, process);
    server.awaitReady();
    return server;
  }

  private static List<String> command(Path program, String... options) {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(options));
    return command;
  }

  private static void asUser(List<String> command) {
    if (System.getProperty("user.name").equals("root")) {
      command.add("--user=root");
    }
  }

  private void awaitReady() throws IOException, InterruptedException {
    for (int i = 0; i < 600; i++) {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
        return;
      } catch (IOException e) {
        if (process.waitFor(100, TimeUnit.MILLISECONDS)) {
          break;
        }
      }
    }
    throw new IOException(Files.readString(data.resolve("server.log")));
  }

  String url() {
    return "jdbc:mysql://127.0.0.1:"
        + port
        + "/candour?allowPublicKeyRetrieval=true&sslMode=DISABLED";
  }

  /** Executes SQL as the administrator, using the server's own client. */
  void run(String sql) throws IOException, InterruptedException {
    done(
        new ProcessBuilder(
            command(
                client(), "--no-defaults", "--host=127.0.0.1", "--port=" + port, "--user=root")),
        data,
        sql);
  }

  boolean isMariaDb() {
    return Files.exists(programs.resolve("bin/mariadb"));
  }

  Path client() {
    return programs.resolve(isMariaDb() ? "bin/mariadb" : "bin/mysql");
  }

  private static void done(ProcessBuilder command, Path data, String input)
      throws IOException, InterruptedException {
    Process process =
        command.redirectErrorStream(true).redirectOutput(data.resolve("said").toFile()).start();
    process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().close();
    if (process.waitFor() != 0) {
      throw new IOException(Files.readString(data.resolve("said")));
    }
  }

  @Override
  public void close() {
    process.destroy();
    try {
      process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
