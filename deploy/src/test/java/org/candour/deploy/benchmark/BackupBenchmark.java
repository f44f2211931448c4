package org.candour.deploy.benchmark;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.deploy.audittrail.PartnershipSeeder;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.demo.DemoSeeder;
import org.candour.deploy.demo.NoOpFilesAndPacks;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.backup.DatabaseBackup;
import org.candour.persistence.backup.DatabaseRestore;
import org.candour.persistence.backup.ServiceStorage;
import org.candour.proof.SigningKey;
import org.candour.proof.TreeHeadDirectory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks backing up and restoring a million entries, each including audit trail verification.
 * Run by {@code deploy/measure backup}.
 */
@DisplayName("Benchmark of backups")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class BackupBenchmark {
  private static final PartnershipId MODEL = new PartnershipId("mk-together");
  private static final PartnershipId MILLION = new PartnershipId("million");
  private static final int CASES = Integer.getInteger("candour.measure.cases", 20_000);
  private static final int EACH = 50;

  @Test
  void backing_up_and_restoring_a_million_entries() throws Exception {
    try (InstallationFixture from = InstallationFixture.start();
        InstallationFixture to = InstallationFixture.start()) {
      Path key = from.home().folder().resolve("heads.pem");
      Files.writeString(key, SigningKey.generate().pem());
      fill(from, key);
      Path folder = from.home().folder().resolve("backup");
      done("back up", () -> backUp(from, folder, key));
      long bytes = 0;
      try (Stream<Path> files = Files.walk(folder)) {
        bytes = files.mapToLong(file -> file.toFile().isFile() ? file.toFile().length() : 0).sum();
      }
      System.out.printf(Locale.UK, "  %,d MB%n", bytes / 1_000_000);
      done("restore", () -> restore(to, folder, key));
    }
  }

  private static void fill(InstallationFixture from, Path key) throws Exception {
    InstantSource clock = InstantSource.system();
    Casework casework =
        new Casework(from.store(), new ReferenceDataCache(InstallationFixture.TEXTS), clock);
    PartnershipProvisioner provisioner =
        new PartnershipProvisioner(from.store(), InstallationFixture.TEXTS, clock);
    new DemoSeeder(null, provisioner, casework, new NoOpFilesAndPacks(), clock).open();
    String model =
        from.store()
            .inTransaction(
                tx ->
                    tx
                        .cases()
                        .list(MODEL, StoreBenchmarkFixture.team(), CaseFilter.all(), 1)
                        .rows()
                        .stream()
                        .map(row -> row.id())
                        .max(Comparator.comparing(id -> tx.journals().of(MODEL, id).size()))
                        .orElseThrow());
    DatabaseLogin runtime = from.database().runtime();
    try (Connection connection =
            DriverManager.getConnection(runtime.url(), runtime.user(), runtime.password());
        Statement statement = connection.createStatement()) {
      statement.execute("set unique_checks = 0");
      PartnershipSeeder.fill(from.store(), connection, MODEL, model, MILLION, CASES, EACH);
    }
    TreeHeadDirectory heads = new TreeHeadDirectory(from.home().folder().resolve("heads"));
    new TreeHeadSigner(from.store(), SigningKey.ofPem(Files.readString(key)), heads, clock)
        .signIfChanged(MILLION);
  }

  private static String backUp(InstallationFixture from, Path folder, Path key) {
    DatabaseLogin owner = from.database().owner();
    return DatabaseBackup.run(
        owner.url(),
        owner.user(),
        owner.password(),
        folder.toString(),
        "no-keys",
        storage(from, key));
  }

  private static String restore(InstallationFixture to, Path folder, Path key) {
    DatabaseLogin owner = to.database().owner();
    return DatabaseRestore.run(
        owner.url(),
        owner.user(),
        owner.password(),
        folder.toString(),
        "no-keys",
        storage(to, key),
        Set.of());
  }

  private static ServiceStorage storage(InstallationFixture installation, Path key) {
    return new ServiceStorage(
        installation.heads(), key, installation.home().folder().resolve("files.key"));
  }

  private static void done(String what, Callable<String> work) throws Exception {
    long begun = System.nanoTime();
    if (!work.call().equals("0")) {
      throw new IllegalStateException("it was not done: " + what);
    }
    System.out.printf(Locale.UK, "%-40s %8.2f s%n", what, (System.nanoTime() - begun) / 1e9);
  }
}
