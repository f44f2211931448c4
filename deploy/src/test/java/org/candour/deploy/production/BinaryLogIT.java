package org.candour.deploy.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.production.ExternalDatabaseFixture.OWNER;
import static org.candour.deploy.production.ExternalDatabaseFixture.RUNTIME;
import static org.candour.deploy.production.ExternalDatabaseFixture.RUNTIME_PASSWORD;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.PersonRow;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.deploy.launch.CommandRun;
import org.candour.deploy.launch.JavaCommand;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.launch.TestClock;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;
import org.candour.proof.SigningKey;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the manual: the grants in docs/install.md, and the commands in docs/recovery.md. Runs on
 * MySQL 8.4, or on the server that {@code deploy/binary-log} names.
 */
@DisplayName("A backup and the server's binary log")
@Tag("long")
class BinaryLogIT {
  private static final PartnershipId KENT = new PartnershipId("kent");
  private static final int WRITERS = 4;
  private static final String SERVER = System.getProperty("candour.test.logging-server", "");

  private final AtomicInteger writes = new AtomicInteger();

  private final Path folder = Path.of("target/it", "log-" + UUID.randomUUID()).toAbsolutePath();

  /**
   * Nothing is lost or duplicated, even if it was written during the backup. Without the privilege,
   * a backup of MySQL records GTIDs instead of a position.
   */
  @ParameterizedTest(name = "with the REPLICATION CLIENT privilege: {0}")
  @ValueSource(booleans = {true, false})
  void together_restore_the_same_server_to_a_chosen_second(boolean privileged) throws Exception {
    try (BinlogServer server = BinlogServer.start(programs())) {
      server.run(ExternalDatabaseFixture.NOBODY + ExternalDatabaseFixture.statements());
      if (!privileged) {
        server.run("revoke replication client on *.* from " + OWNER);
      }
      prepareHost(server);
      shell(server, "java -jar candour.jar migrate");
      backUpWhileWriting(server);
      Map<String, String> undamaged = checksums(server);
      Instant stop = Polling.nextSecond();
      server.run("use candour; delete from lease");

      String restored =
          shell(server, commandsWith("drop database").replace("/backups/monday", "monday"));
      assertThat(checksums(server)).as("the backup alone").isNotEqualTo(undamaged);
      shell(server, replayCommands(restored, stop, privileged || server.isMariaDb()));
      assertThat(checksums(server)).isEqualTo(undamaged);
    }
  }

  private void backUpWhileWriting(BinlogServer server) throws Exception {
    AtomicBoolean enough = new AtomicBoolean();
    ExecutorService people = Executors.newFixedThreadPool(WRITERS);
    try (CloseableStore store =
        StandaloneStoreFactory.open(server.url(), RUNTIME, RUNTIME_PASSWORD, WRITERS)) {
      new PartnershipProvisioner(store, new YamlPolicyTexts(), TestClock.source()).open(KENT);
      List<Future<Integer>> all = new ArrayList<>();
      for (int i = 0; i < WRITERS; i++) {
        String name = "writer-" + i;
        all.add(people.submit(() -> write(store, name, enough)));
      }
      awaitMoreWrites();
      shell(server, "java -jar candour.jar backup monday no-keys");
      awaitMoreWrites();
      enough.set(true);
      for (Future<Integer> future : all) {
        assertThat(future.get()).isPositive();
      }
    } finally {
      people.shutdown();
    }
  }

  private static Path programs() throws IOException, InterruptedException {
    return SERVER.isEmpty()
        ? Downloads.fromCondaForge("mysql-server=8.4", "mysql-client=8.4")
        : Path.of(SERVER);
  }

  private static Path logReader() throws IOException, InterruptedException {
    return SERVER.isEmpty()
        ? programs().resolve("bin/mysqlbinlog")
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

  /**
   * Puts the key, the programs and the administrator's login where the manual's commands look for
   * them.
   */
  private void prepareHost(BinlogServer server) throws IOException, InterruptedException {
    Path key = Files.createDirectories(folder.resolve("home/keys")).resolve("heads.pem");
    Files.writeString(key, SigningKey.generate().pem());
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    Files.createSymbolicLink(folder.resolve("mysql"), server.client());
    Files.createSymbolicLink(folder.resolve("mysqlbinlog"), logReader());
    Files.writeString(
        folder.resolve("admin.cnf"),
        "[client]\nhost=127.0.0.1\nport=" + server.port() + "\nuser=root\n");
  }

  /** Returns the manual's block of commands that contains this text. */
  private static String commandsWith(String text) throws IOException {
    return Pattern.compile("(?s)```sh\n(.*?)```")
        .matcher(Files.readString(Path.of("docs/recovery.md")))
        .results()
        .map(block -> block.group(1))
        .filter(block -> block.contains(text))
        .findFirst()
        .orElseThrow();
  }

  /** Fills in the manual's example with the time, and with what the restore printed. */
  private static String replayCommands(String restored, Instant stop, boolean hasPosition)
      throws IOException {
    Matcher place =
        Pattern.compile(
                hasPosition
                    ? "continues in (\\S+) from (\\d+)"
                    : "after the transactions (\\S+)\\.")
            .matcher(restored);
    assertThat(place.find()).as("the place in the log: %s", restored).isTrue();
    String time =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").format(stop.atOffset(ZoneOffset.UTC));
    return commandsWith("mysqlbinlog")
        .replace("2027-01-14 15:40:00", time)
        .replace("binlog.000012", hasPosition ? place.group(1) : "log.000001")
        .replace(
            "--start-position=4711",
            hasPosition
                ? "--start-position=" + place.group(2)
                : "--exclude-gtids=" + place.group(1));
  }

  /** Runs commands with the service's settings, on a host whose clock does not show UTC. */
  private String shell(BinlogServer server, String commands)
      throws IOException, InterruptedException {
    String script = commands.replace("java -jar candour.jar", "\"$@\"");
    ProcessBuilder bash =
        new ProcessBuilder(
            "bash",
            "-ec",
            server.isMariaDb() ? script.replace("--skip-gtids", "") : script,
            "bash");
    bash.command().addAll(JavaCommand.candour(folder.resolve("home"), List.of()));
    bash.environment().putAll(ExternalDatabaseFixture.settings(server.url()));
    bash.environment().put("PATH", folder + ":" + System.getenv("PATH"));
    bash.environment().put("TZ", "Asia/Tokyo");
    CommandRun run = CommandRun.of(bash.directory(folder.toFile()));
    run.expect(0);
    return run.output();
  }

  private static Map<String, String> checksums(BinlogServer server) throws SQLException {
    List<String> tables = List.of("person", "lease", "partnership", "framework", "calendar");
    return ExternalDatabaseFixture.checksums(server.url(), tables);
  }
}
