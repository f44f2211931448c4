package org.candour.deploy.production;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.PersonRow;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.launch.TestClock;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.Schema;
import org.candour.persistence.StandaloneStoreFactory;
import org.candour.persistence.backup.DatabaseBackup;
import org.candour.persistence.backup.DatabaseRestore;
import org.candour.persistence.backup.ServiceStorage;
import org.candour.proof.SigningKey;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs on the bundled MariaDB, or on the server that {@code deploy/binary-log} names. */
@DisplayName("A backup and the server's binary log")
@Tag("long")
class BinaryLogIT {
  private static final PartnershipId KENT = new PartnershipId("kent");
  private static final int WRITERS = 4;
  private static final String SERVER = System.getProperty("candour.test.logging-server", "");

  private final AtomicInteger writes = new AtomicInteger();
  private final Path programs =
      (SERVER.isEmpty()
              ? Path.of(System.getProperty("candour.test.dist"), "mariadb")
              : Path.of(SERVER))
          .toAbsolutePath();
  private final Path folder = Path.of("target/it", "log-" + UUID.randomUUID());

  /**
   * Nothing is lost or duplicated, even if it was written during the backup. Without the privilege,
   * a backup of MySQL records GTIDs instead of a position.
   */
  @ParameterizedTest(name = "with the REPLICATION CLIENT privilege: {0}")
  @MethodSource("privileges")
  void together_restore_to_the_last_second(boolean privileged) throws Exception {
    try (BinlogServer from = BinlogServer.start(programs);
        BinlogServer to = BinlogServer.start(programs)) {
      if (privileged) {
        from.run("grant replication client on *.* to " + BinlogServer.OWNER);
      }
      Schema.migrate(from.url(), BinlogServer.OWNER, BinlogServer.PASSWORD, "candour_app", "app");
      try (CloseableStore store =
          StandaloneStoreFactory.open(from.url(), "candour_app", "app", WRITERS)) {
        new PartnershipProvisioner(store, new YamlPolicyTexts(), TestClock.source()).open(KENT);
        AtomicBoolean enough = new AtomicBoolean();
        ExecutorService people = Executors.newFixedThreadPool(WRITERS);
        List<Future<Integer>> all = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
          String name = "writer-" + i;
          all.add(people.submit(() -> write(store, name, enough)));
        }
        awaitMoreWrites();
        assertEquals("0", backup(from));
        awaitMoreWrites();
        enough.set(true);
        for (Future<Integer> future : all) {
          assertTrue(future.get() > 0);
        }
        people.shutdown();
      }
      assertEquals("0", restore(to));
      assertTrue(!checksums(from).equals(checksums(to)), "something was written since the backup");
      to.replay(logReader(), from, logPosition(from));
      assertEquals(checksums(from), checksums(to));
    }
  }

  static List<Boolean> privileges() {
    return SERVER.isEmpty() ? List.of(false) : List.of(true, false);
  }

  private static Path logReader() throws IOException, InterruptedException {
    return SERVER.isEmpty()
        ? Downloads.fromDebian("mariadb-client").resolve("usr/bin/mariadb-binlog")
        : Path.of(System.getProperty("candour.test.binlog"));
  }

  private void awaitMoreWrites() {
    int enough = writes.get() + 25 * WRITERS;
    Polling.until("more is written", () -> writes.get() >= enough);
  }

  private int write(CloseableStore store, String name, AtomicBoolean enough) {
    int written = 0;
    while (!enough.get()) {
      PersonId person = new PersonId(name + "-" + written++);
      store.inTransactionWithRetry(
          tx -> {
            tx.appointments().upsertPerson(KENT, new PersonRow(person, "Somebody"));
            return tx.repository(LeaseRepository.class).tryLease(name, name, Duration.ofSeconds(1));
          });
      writes.incrementAndGet();
    }
    return written;
  }

  private String backup(BinlogServer from) throws IOException {
    return DatabaseBackup.run(
        from.url(),
        BinlogServer.OWNER,
        BinlogServer.PASSWORD,
        folder.resolve("backup").toString(),
        "no-keys",
        storage());
  }

  private String restore(BinlogServer to) throws IOException {
    return DatabaseRestore.run(
        to.url(),
        BinlogServer.OWNER,
        BinlogServer.PASSWORD,
        folder.resolve("backup").toString(),
        "no-keys",
        storage(),
        Set.of());
  }

  private ServiceStorage storage() throws IOException {
    Path key = Files.createDirectories(folder).resolve("heads.pem");
    if (!Files.exists(key)) {
      Files.writeString(key, SigningKey.generate().pem());
    }
    return new ServiceStorage(folder.resolve("heads"), key, folder.resolve("files.key"));
  }

  /** Returns the log position recorded in the backup and the log files from there on. */
  private List<String> logPosition(BinlogServer from) throws IOException {
    JsonNode log =
        new ObjectMapper().readTree(folder.resolve("backup/backup.json").toFile()).path("log");
    assertFalse(log.isEmpty(), "the backup records where the log continues");
    List<String> where = new ArrayList<>();
    String first = log.path("file").asText("log.000001");
    where.add(
        log.has("file")
            ? "--start-position=" + log.path("position").asText()
            : "--exclude-gtids=" + log.path("gtids").asText());
    try (Stream<Path> files = Files.list(from.data().resolve("data"))) {
      files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("log\\.[0-9]+") && name.compareTo(first) >= 0)
          .sorted()
          .forEach(where::add);
    }
    return where;
  }

  private static Map<String, String> checksums(BinlogServer server) throws SQLException {
    Map<String, String> sums = new TreeMap<>();
    try (Connection owner =
            DriverManager.getConnection(server.url(), BinlogServer.OWNER, BinlogServer.PASSWORD);
        Statement statement = owner.createStatement()) {
      for (String table : List.of("person", "lease", "partnership", "framework", "calendar")) {
        try (var row = statement.executeQuery("checksum table " + table)) {
          row.next();
          sums.put(table, row.getString(2));
        }
      }
    }
    return sums;
  }
}
