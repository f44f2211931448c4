package org.candour.deploy.production;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.deploy.launch.Polling;

/**
 * A cluster of three fully replicated database servers: the bundled MariaDB with the library from
 * Debian's {@code galera-4} package, which is downloaded and unpacked but not installed.
 */
final class GaleraCluster implements AutoCloseable {
  static final int SIZE = 3;
  private static final String SCRIPT = "wsrep_sst_copy";

  private final Path programs =
      Path.of(System.getProperty("candour.test.dist"), "mariadb").toAbsolutePath();
  private final Path provider;
  private final Path folder;
  private final List<GaleraServer> servers = new ArrayList<>();

  private GaleraCluster(Path folder) throws IOException, InterruptedException {
    this.provider = Downloads.fromDebian("galera-4").resolve("usr/lib/galera/libgalera_smm.so");
    this.folder = folder.toAbsolutePath();
    for (int i = 1; i <= SIZE; i++) {
      servers.add(new GaleraServer(this.folder.resolve("n" + i), this));
    }
    Path script = folder.resolve(SCRIPT);
    Files.copy(Path.of("src/test/resources/cluster", SCRIPT), script);
    script.toFile().setExecutable(true);
  }

  static GaleraCluster start(Path folder) throws IOException, InterruptedException, SQLException {
    GaleraCluster cluster = new GaleraCluster(folder);
    try {
      cluster.servers.get(0).bootstrap();
      cluster.awaitAllMembers(1);
      for (int i = 1; i < SIZE; i++) {
        cluster.servers.get(i).join();
        cluster.awaitAllMembers(i + 1);
      }
      cluster.makeAccounts();
      return cluster;
    } catch (IOException | InterruptedException | SQLException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private void makeAccounts() throws IOException, SQLException {
    try (Connection root = servers.get(0).asAdministrator();
        Statement statement = root.createStatement()) {
      statement.execute(ExternalDatabaseFixture.NOBODY + ExternalDatabaseFixture.statements());
    }
  }

  Path binaries() {
    return programs;
  }

  Path provider() {
    return provider;
  }

  /** Returns the directory of the state transfer script, which gives a joining server its data. */
  Path scripts() {
    return folder;
  }

  String members() {
    return servers.stream().map(GaleraServer::group).collect(Collectors.joining(","));
  }

  List<GaleraServer> servers() {
    return servers;
  }

  /** Returns the JDBC URL for a service node that prefers this server while it is available. */
  String url(int first) {
    return Stream.iterate(first, i -> i + 1)
        .limit(SIZE)
        .map(i -> "127.0.0.1:" + servers.get(i % SIZE).port())
        .collect(Collectors.joining(",", "jdbc:mysql://", "/candour"));
  }

  /** Returns a service node's settings for this cluster. */
  Map<String, String> settings(int first) {
    return ExternalDatabaseFixture.settings(url(first));
  }

  Connection asOwner() throws SQLException {
    return DriverManager.getConnection(
        url(0), ExternalDatabaseFixture.OWNER, ExternalDatabaseFixture.OWNER_PASSWORD);
  }

  /** Waits until every server has rejoined. */
  void awaitAllMembers() {
    awaitAllMembers(SIZE);
  }

  private void awaitAllMembers(int size) {
    for (GaleraServer server : servers.subList(0, size)) {
      Polling.until("every server in " + folder + " has joined", () -> server.isOneOf(size));
    }
  }

  @Override
  public void close() {
    servers.forEach(GaleraServer::stop);
  }
}
