package org.candour.deploy.production;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.deploy.launch.CommandRun;

/** One database server of a {@link GaleraCluster}. */
final class GaleraServer {
  private static final Pattern POSITION = Pattern.compile("Recovered position: *(\\S+)");

  private final Path folder;
  private final GaleraCluster cluster;
  private final int port = StablePorts.next();
  private final int group = StablePorts.next();
  private final int changes = StablePorts.next();
  private Process process;

  GaleraServer(Path folder, GaleraCluster cluster) throws IOException {
    this.folder = folder;
    this.cluster = cluster;
    Files.createDirectories(folder.resolve("data"));
    Files.createDirectories(folder.resolve("temporary"));
  }

  int port() {
    return port;
  }

  /** Returns its address for cluster communication. */
  String group() {
    return "127.0.0.1:" + group;
  }

  /** Initialises the data and bootstraps the cluster, as its first server. */
  void bootstrap() throws IOException, InterruptedException {
    // The script splits its base directory at spaces and, if it is given a user, its data
    // directory.
    run(
        List.of(
            cluster.binaries().resolve("scripts/mariadb-install-db").toString(),
            "--no-defaults",
            "--auth-root-authentication-method=normal",
            "--basedir=.",
            "--datadir=" + folder.resolve("data")));
    begin("--wsrep-new-cluster");
  }

  void join() throws IOException {
    begin();
  }

  /** Kills the server, simulating a power loss. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Restarts from the last known position, if any, as Debian's service does. */
  void restart() throws IOException, InterruptedException {
    Matcher position = POSITION.matcher(run(options("--wsrep-recover")));
    if (position.find()) {
      begin("--wsrep-start-position=" + position.group(1));
    } else {
      begin();
    }
  }

  private void begin(String... more) throws IOException {
    process =
        process(options(more))
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
            .start();
  }

  private String run(List<String> command) throws IOException, InterruptedException {
    CommandRun run = CommandRun.of(process(command));
    if (run.exitCode() != 0) {
      throw new IOException(run.output());
    }
    return run.output();
  }

  private ProcessBuilder process(List<String> command) {
    ProcessBuilder process =
        new ProcessBuilder(command)
            .directory(cluster.binaries().toFile())
            .redirectErrorStream(true);
    process
        .environment()
        .merge("PATH", cluster.scripts() + ":", (inherited, ours) -> ours + inherited);
    process.environment().put("TMPDIR", folder.resolve("temporary").toString());
    return process;
  }

  private Path log() {
    return folder.resolve("server.log");
  }

  private List<String> options(String... more) {
    List<String> command =
        new ArrayList<>(
            List.of(
                cluster.binaries().resolve("bin/mariadbd").toString(),
                "--no-defaults",
                "--basedir=" + cluster.binaries(),
                "--datadir=" + folder.resolve("data"),
                "--port=" + port,
                "--bind-address=127.0.0.1",
                "--socket=s", // relative to the data directory, because an absolute path may be too
                // long
                "--skip-ssl",
                "--innodb-buffer-pool-size=64M",
                "--innodb-log-file-size=32M",
                "--innodb-autoinc-lock-mode=2",
                "--binlog-format=ROW",
                "--log-bin-trust-function-creators=1",
                "--wsrep-on=ON",
                "--wsrep-provider=" + cluster.provider(),
                "--wsrep-cluster-name=candour",
                "--wsrep-cluster-address=gcomm://" + cluster.members(),
                "--wsrep-node-name=" + folder.getFileName(),
                "--wsrep-node-address=" + group(),
                "--wsrep-sst-method=copy",
                "--wsrep-provider-options=gcache.size=64M;gmcast.listen_addr=tcp://"
                    + group()
                    + ";ist.recv_addr=127.0.0.1:"
                    + changes));
    command.addAll(List.of(more));
    BinlogServer.asUser(command);
    return command;
  }

  Connection asAdministrator() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mysql://127.0.0.1:"
            + port
            + "/?allowMultiQueries=true&connectTimeout=2000&socketTimeout=10000",
        "root",
        "");
  }

  /** Checks that it is a member of a cluster of this size. */
  boolean isOneOf(int size) throws IOException {
    if (!process.isAlive()) {
      throw new IOException(Files.readString(log()));
    }
    Map<String, String> says = new TreeMap<>();
    try (Connection root = asAdministrator();
        Statement statement = root.createStatement();
        ResultSet rows = statement.executeQuery("show status like 'wsrep%'")) {
      while (rows.next()) {
        says.put(rows.getString(1), rows.getString(2));
      }
    } catch (SQLException e) {
      return false;
    }
    return "Synced".equals(says.get("wsrep_local_state_comment"))
        && Integer.toString(size).equals(says.get("wsrep_cluster_size"));
  }

  void stop() {
    if (process != null) {
      process.destroy();
      process.onExit().join();
    }
  }
}
