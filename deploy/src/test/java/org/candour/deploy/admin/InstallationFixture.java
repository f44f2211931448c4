package org.candour.deploy.admin;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.meetings.RecurringDutyProjector;
import org.candour.application.people.InitialAppointmentService;
import org.candour.application.people.sandbox.SandboxService;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.database.TestDatabase;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.StartupException;
import org.candour.domain.framework.Framework;
import org.candour.persistence.AuditTrailCheckCommand;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;
import org.candour.proof.ByteString;
import org.candour.proof.TreeHeadDirectory;

/**
 * Test fixture: a fresh installation without its application server, made up of a data directory, a
 * database and a store.
 */
public record InstallationFixture(DataDirectory home, TestDatabase database, CloseableStore store)
    implements AutoCloseable {
  /** Parses a text once, as a node does, although tests make their services afresh. */
  public static final YamlPolicyTexts TEXTS =
      new YamlPolicyTexts() {
        private final Cache<ByteString, Framework> parsed =
            Caffeine.newBuilder().maximumSize(60).build();

        @Override
        public Framework published(ByteString text) {
          Framework known = parsed.getIfPresent(text);
          return known == null ? remember(text, super.published(text)) : known;
        }

        @Override
        public Framework framework(ByteString text) {
          return remember(text, super.framework(text));
        }

        private Framework remember(ByteString text, Framework framework) {
          parsed.put(text, framework);
          return framework;
        }
      };

  /** The stores of the reusable databases, by URL. Opening one parses every named query. */
  private static final Map<String, CloseableStore> STORES = new ConcurrentHashMap<>();

  /** Creates one without data on the database server that the tests share. */
  public static InstallationFixture create() throws Exception {
    return on(TestDatabase.migrated());
  }

  /** Starts one with its own database server, whose commits are durable. For benchmarks. */
  public static InstallationFixture start() throws Exception {
    DataDirectory home = newHome();
    return open(home, TestDatabase.onOwnServer(home).migrate());
  }

  /** Creates one on a migrated database, which it closes. */
  public static InstallationFixture on(TestDatabase database) throws StartupException {
    return open(newHome(), database);
  }

  private static InstallationFixture open(DataDirectory home, TestDatabase database) {
    DatabaseLogin runtime = database.runtime();
    Function<String, CloseableStore> open =
        url -> StandaloneStoreFactory.open(url, runtime.user(), runtime.password(), 4);
    return new InstallationFixture(
        home,
        database,
        database.isReusable()
            ? STORES.computeIfAbsent(runtime.url(), open)
            : open.apply(runtime.url()));
  }

  private static DataDirectory newHome() throws StartupException {
    return DataDirectory.acquire(Path.of("target/test-homes", UUID.randomUUID().toString()));
  }

  /** Copies a directory with everything in it. */
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  /** Returns the services with the clock fixed at this time. */
  public Casework at(Instant now) {
    return new Casework(store, new ReferenceDataCache(TEXTS), InstantSource.fixed(now));
  }

  SandboxService sandboxes(Instant now) {
    InstantSource clock = InstantSource.fixed(now);
    ReferenceDataCache cache = new ReferenceDataCache(TEXTS);
    Casework services = new Casework(store(), cache, clock);
    return new SandboxService(
        store(),
        TEXTS,
        services.partnerships(),
        services.drafts(),
        services.erasureCleanup(),
        services.people(),
        services.lists(),
        new InitialAppointmentService(store(), cache, clock),
        new RecurringDutyProjector(store(), cache, clock),
        clock);
  }

  /** Returns the attachment service, which uses this installation's own key. */
  AttachmentService files(Instant now) throws IOException {
    return new AttachmentService(
        store,
        new ReferenceDataCache(TEXTS),
        InstantSource.fixed(now),
        FileStorageConfig.of(FileKeys.read(filesKey())));
  }

  Path filesKey() throws IOException {
    Path file = home.folder().resolve("files.key");
    if (!Files.exists(file)) {
      byte[] secret = home.folder().toString().repeat(2).getBytes(StandardCharsets.UTF_8);
      Files.write(file, Base64.getEncoder().encode(secret));
    }
    return file;
  }

  public Path heads() {
    return home.folder().resolve("heads");
  }

  public TreeHeadDirectory headsFolder() {
    return new TreeHeadDirectory(heads());
  }

  @Override
  public void close() {
    if (!database.isReusable()) {
      store.close();
    }
    database.close();
    home.close();
  }

  /** Runs the verify command against these tree heads, and returns its exit code. */
  public int verify(String partnerships, Path heads) {
    DatabaseLogin runtime = database.runtime();
    return AuditTrailCheckCommand.run(
        runtime.url(),
        runtime.user(),
        runtime.password(),
        partnerships,
        new TreeHeadDirectory(heads),
        Optional.empty(),
        System.out);
  }
}
