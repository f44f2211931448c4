package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.Casework;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredFramework;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.deploy.api.ServedOpenApiSchemas;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.database.EmbeddedDatabase;
import org.candour.deploy.database.TestMariaDb;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.launch.TestClock;
import org.candour.deploy.settings.DataDirectory;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;
import org.candour.proof.ByteString;

/**
 * The demo with added partnerships, started as the systemd unit starts it and with every job
 * enabled. Each added partnership has a framework text of its own.
 *
 * @param startTime from starting the process until it served its first page
 */
public record HostedService(
    SmallHeapService running, GreenMail mailServer, DataClock clock, Duration startTime)
    implements AutoCloseable {
  /** The partnerships that the demo itself opens. */
  static final int DEMO_PARTNERSHIPS = 6;

  /** Held so that its level is kept. The mail server logs each new recipient. */
  private static final Logger MAIL_LOG = Logger.getLogger("com.icegreen.greenmail");

  private static final Duration LONGEST_WAIT = Duration.ofMinutes(30);
  private static final PartnershipId MODEL = new PartnershipId(SmallHeapService.PARTNERSHIP);

  /** Returns a size that {@code deploy/measure} passed on. */
  static int size(String name, int otherwise) {
    return Integer.getInteger("candour.measure." + name, otherwise);
  }

  /** Returns a data directory that holds the demo and one referral that went no further. */
  public static Path demo() throws Exception {
    Path home = Path.of("target/it", "measure-home-" + UUID.randomUUID());
    try (RunningService service = RunningService.start(home, RunningService.freePort(), Map.of())) {
      DemoSignInClient door = DemoSignInClient.of(HttpClient.newHttpClient(), service.baseUrl());
      TestApiClient unit = api(door, SmallHeapService.MANAGER);
      String cases = "/partnerships/" + MODEL.value() + "/cases";
      String reference =
          unit.post(cases, SimulatedAgencyUser.REFERRAL)
              .expectStatus(201)
              .body()
              .path("reference")
              .asText();
      for (String entry :
          List.of(
              "{'do': 'do-step', 'review': 'review-1', 'step': 'referral-form'}",
              "{'do': 'do-step', 'review': 'review-1', 'step': 'threshold-agreement', 'answer': 'not-met'}",
              "{'do': 'record-facts', 'facts': {'threshold-disputed': false, 'other-threshold-disputed': false}}")) {
        unit.post(cases + "/" + reference + "/entries", entry).expectStatus(200);
      }
    }
    return home;
  }

  static TestApiClient api(DemoSignInClient door, DemoSignInClient.Person person)
      throws IOException, InterruptedException {
    return new TestApiClient(
        door.service().resolve("/api"),
        Optional.of(door.token(person)),
        new ServedOpenApiSchemas("components: {}"));
  }

  /** Adds partnerships to the data directory of a stopped demo. */
  static void fill(Path folder, int copies, int casesEach) throws Exception {
    try (DataDirectory home = DataDirectory.acquire(folder);
        EmbeddedDatabase database = EmbeddedDatabase.start(TestMariaDb.PROGRAMS, home)) {
      DatabaseLogin owner = database.owner();
      assertThat(new DatabaseClient(folder).query("set global innodb_compression_level = 1"))
          .isEmpty();
      try (CloseableStore store =
          StandaloneStoreFactory.open(owner.url(), owner.user(), owner.password(), 1)) {
        // do the jobs' work once, so that the copies start without a backlog
        Casework casework =
            new Casework(store, new ReferenceDataCache(new YamlPolicyTexts()), TestClock.source());
        casework.backfills().backfillSummaries(MODEL);
        casework.backfills().backfillProtections(MODEL);
        casework.backfills().backfillWords(MODEL);
        casework.mail().updateInvitations(MODEL);
        new PartnershipCopier(owner).copy(copies, casesEach);
        for (int copy = 1; copy <= copies; copy++) {
          publishFramework(store, PartnershipCopier.partnership(copy));
        }
      }
    }
  }

  static void publishFramework(Store store, PartnershipId copy) {
    store.inTransaction(
        tx -> {
          for (StoredFramework model : tx.partnerships().frameworks(MODEL)) {
            ByteString text =
                ByteString.utf8(
                    model
                        .text()
                        .utf8()
                        .replaceFirst("(?m)^partnership: .*", "partnership: " + copy.value()));
            tx.partnerships()
                .publish(
                    copy,
                    new StoredFramework(
                        model.version(),
                        model.inForceFrom(),
                        text,
                        text.sha256(),
                        model.publishedAt()));
          }
          return copy;
        });
  }

  /** Executes statements in the database of a stopped demo, until one fails. */
  @SuppressWarnings("try") // the client reaches the database through its socket
  static void whileStopped(Path folder, String... statements) throws Exception {
    try (DataDirectory home = DataDirectory.acquire(folder);
        EmbeddedDatabase database = EmbeddedDatabase.start(TestMariaDb.PROGRAMS, home)) {
      new DatabaseClient(folder)
          .query("use candour; " + String.join("; ", statements))
          .lines()
          .forEach(System.out::println);
    }
  }

  public static HostedService start(Path home) throws Exception {
    return start(home, Map.of());
  }

  /** Starts it with these settings as well. */
  static HostedService start(Path home, Map<String, String> settings) throws Exception {
    Path dist = Path.of(System.getProperty("candour.test.dist"));
    MAIL_LOG.setLevel(Level.WARNING);
    GreenMail mailServer =
        new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
    mailServer.start();
    int port = RunningService.freePort();
    Path gcLog = home.resolveSibling(home.getFileName() + "-gc.log");
    DataClock clock = DataClock.resume(home);
    Map<String, String> environment = new HashMap<>(settings);
    environment.put("CANDOUR_DEMONSTRATION_CLOCK_OFFSET", clock.offset().toString());
    environment.putAll(
        Map.of(
            "CANDOUR_METRICS_PORT",
            Integer.toString(RunningService.freePort()),
            "CANDOUR_MAIL_HOST",
            "127.0.0.1",
            "CANDOUR_MAIL_PORT",
            Integer.toString(mailServer.getSmtp().getPort()),
            "CANDOUR_MAIL_ENCRYPTION",
            "none",
            // a kept data directory may need a migration, and its copied journals do not verify
            "CANDOUR_BACKUPS_BEFORE_UPGRADE",
            "0",
            "CANDOUR_MAIL_FROM",
            "candour@example.org",
            "CANDOUR_ADDRESS_PUBLIC",
            "http://127.0.0.1:" + port));
    long launched = System.nanoTime();
    RunningService service =
        RunningService.start(
            dist, home, port, environment, ProductionOptions.read("-Xlog:gc:file=" + gcLog));
    Duration startTime = Duration.ofNanos(System.nanoTime() - launched);
    try {
      HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
      return new HostedService(
          new SmallHeapService(service, DemoSignInClient.of(http, service.baseUrl()), gcLog),
          mailServer,
          clock,
          startTime);
    } catch (IOException | InterruptedException | RuntimeException e) {
      service.close();
      throw e;
    }
  }

  /** Returns the service's process, with its address. */
  public RunningService process() {
    return running.service();
  }

  /** Sizes the buffer pool as in production. The embedded database is sized for the demo. */
  public void enlargeBufferPool() {
    assertThat(query("set global innodb_buffer_pool_size = 2147483648")).isEmpty();
  }

  /** Returns the time by the service's clock. */
  Instant now() {
    return clock.source().instant();
  }

  String query(String sql) {
    return new DatabaseClient(running.service().home()).query("use candour; " + sql);
  }

  /** Waits until a query returns no rows. */
  void awaitNone(String sql) throws InterruptedException {
    Instant deadline = Instant.now().plus(LONGEST_WAIT);
    while (!query(sql + " limit 1").isEmpty()) {
      assertThat(Instant.now()).as(sql).isBefore(deadline);
      Thread.sleep(2_000);
    }
  }

  /** Waits for the first signing run, which reads every copied journal. */
  void awaitFirstHeads() throws InterruptedException {
    awaitNone(
        "select 1 from partnership where partnership not in (select partnership from head_key)");
  }

  /**
   * What the service has used so far.
   *
   * @param service its CPU time in seconds
   * @param database the database's
   * @param statements including commits
   */
  record Usage(double service, double database, long statements) {
    Usage since(Usage before) {
      return new Usage(
          service - before.service, database - before.database, statements - before.statements);
    }
  }

  Usage usage() {
    ProcessHandle database =
        running
            .service()
            .process()
            .children()
            .filter(child -> child.info().command().orElse("").endsWith("mariadbd"))
            .findFirst()
            .orElseThrow();
    return new Usage(
        running.processorTime(),
        database.info().totalCpuDuration().orElseThrow().toMillis() / 1e3,
        Long.parseLong(
            query(
                "select variable_value from information_schema.global_status where variable_name = 'QUESTIONS'")));
  }

  static double loadAverage() {
    return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
  }

  @Override
  public void close() throws IOException {
    running.close();
    mailServer.stop();
    clock.pause();
  }
}
