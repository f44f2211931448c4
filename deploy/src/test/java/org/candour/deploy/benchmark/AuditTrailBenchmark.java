package org.candour.deploy.benchmark;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.deploy.audittrail.PartnershipSeeder;
import org.candour.deploy.demo.DemoSeeder;
import org.candour.deploy.demo.NoOpFilesAndPacks;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.AuditTrailCheckCommand;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;
import org.candour.proof.SigningKey;
import org.candour.proof.TreeHeadDirectory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks verifying a million entries and signing the tree head of a partnership that has them.
 * The signing time plus the job's interval is the window in which an entry is not yet protected.
 * Run by {@code deploy/measure record}.
 */
@DisplayName("Benchmark of the audit trail")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class AuditTrailBenchmark {
  private static final PartnershipId MODEL = new PartnershipId("mk-together");
  private static final PartnershipId MILLION = new PartnershipId("million");
  private static final int CASES = Integer.getInteger("candour.measure.cases", 20_000);
  private static final int EACH = 50;
  private static final int GROWN = 100;

  @Test
  void verifying_and_signing_a_million_entries() throws Exception {
    InstantSource clock = InstantSource.system();
    YamlPolicyTexts texts = new YamlPolicyTexts();
    try (CloseableStore store =
        StandaloneStoreFactory.open(
            setting("jdbc.url"), setting("jdbc.user"), setting("jdbc.password"), 2)) {
      Casework casework = new Casework(store, new ReferenceDataCache(texts), clock);
      new DemoSeeder(
              null,
              new PartnershipProvisioner(store, texts, clock),
              casework,
              new NoOpFilesAndPacks(),
              clock)
          .open();
      String model = longest(store);
      print("seed", timed(() -> seed(store, model)));
      TreeHeadSigner heads =
          new TreeHeadSigner(
              store, key(), new TreeHeadDirectory(Path.of(setting("heads.folder"))), clock);
      print("sign the first head, over all cases", timed(() -> heads.signIfChanged(MILLION)));
      grow(store);
      print(
          "sign a head after " + GROWN + " cases grew", timed(() -> heads.signIfChanged(MILLION)));
      print("find that there is nothing to sign", timed(() -> heads.signIfChanged(MILLION)));
      for (int run = 0; run < 3; run++) {
        long used = cpu();
        double seconds = timed(AuditTrailBenchmark::verify);
        print("verify", seconds);
        System.out.printf(
            Locale.UK,
            "  %,.0f entries a second; %.2f s of processor beside the database's own%n",
            (double) CASES * EACH / seconds,
            (cpu() - used) / 1e9);
      }
    }
  }

  /** Returns this process's CPU time in nanoseconds. */
  private static long cpu() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }

  private static SigningKey key() throws IOException {
    return SigningKey.ofPem(Files.readString(Path.of(setting("heads.key"))));
  }

  /** Returns the case with the most entries. */
  private static String longest(CloseableStore store) {
    return store.inTransaction(
        tx ->
            tx.cases().list(MODEL, BenchmarkFixture.team(), CaseFilter.all(), 1).rows().stream()
                .map(row -> row.id())
                .max(java.util.Comparator.comparing(id -> tx.journals().of(MODEL, id).size()))
                .orElseThrow());
  }

  private static void seed(CloseableStore store, String model) throws SQLException {
    try (Connection to = connect()) {
      PartnershipSeeder.fill(store, to, MODEL, model, MILLION, CASES, EACH);
    }
  }

  /** Appends one entry to some of the cases by copying their last one. */
  private static void grow(CloseableStore store) {
    for (int i = 0; i < GROWN; i++) {
      String id = PartnershipSeeder.id(i * (CASES / GROWN));
      store.inTransaction(
          tx -> {
            var all = tx.journals().of(MILLION, id);
            tx.journals()
                .append(MILLION, PartnershipSeeder.after(MILLION, all), java.util.List.of());
            return id;
          });
    }
  }

  private static void verify() {
    int exitCode =
        AuditTrailCheckCommand.run(
            setting("jdbc.url"),
            setting("jdbc.user"),
            setting("jdbc.password"),
            MILLION.value(),
            new TreeHeadDirectory(Path.of(setting("heads.folder"))),
            Optional.empty(),
            System.out);
    if (exitCode != 0) {
      throw new IllegalStateException("The audit trail is not intact");
    }
  }

  private static Connection connect() throws SQLException {
    Connection connection =
        DriverManager.getConnection(
            setting("jdbc.url"), setting("jdbc.user"), setting("jdbc.password"));
    try (Statement statement = connection.createStatement()) {
      statement.execute("set unique_checks = 0");
    }
    return connection;
  }

  private static String setting(String name) {
    return BenchmarkDatabase.setting("candour." + name);
  }

  @FunctionalInterface
  private interface Work {
    void run() throws Exception;
  }

  private static double timed(Work work) throws Exception {
    long begun = System.nanoTime();
    work.run();
    return (System.nanoTime() - begun) / 1e9;
  }

  private static void print(String what, double seconds) {
    System.out.printf(Locale.UK, "%-40s %8.2f s%n", what, seconds);
  }
}
