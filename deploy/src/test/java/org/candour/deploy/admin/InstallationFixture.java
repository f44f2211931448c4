package org.candour.deploy.admin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.UUID;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.files.AttachmentService;
import org.candour.application.files.FileKeys;
import org.candour.application.files.FileStorageConfig;
import org.candour.application.request.ReferenceDataCache;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.database.EmbeddedDatabase;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.StartupException;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.Schema;
import org.candour.persistence.StandaloneStoreFactory;
import org.candour.proof.TreeHeadDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Test fixture: a fresh installation without its application server, made up of a data directory, a
 * database and a store.
 */
public record InstallationFixture(
    DataDirectory home, EmbeddedDatabase database, CloseableStore store) implements AutoCloseable {
  public static final YamlPolicyTexts TEXTS = new YamlPolicyTexts();

  /** Copies a database that is already migrated, because creating one takes several seconds. */
  public static InstallationFixture start() throws Exception {
    DataDirectory home = newHome();
    copy(EmptyDatabase.data(), home.folder("database").resolve("data"));
    EmbeddedDatabase database = startMigrated(home);
    DatabaseLogin runtime = database.runtime();
    return new InstallationFixture(
        home,
        database,
        StandaloneStoreFactory.open(runtime.url(), runtime.user(), runtime.password(), 4));
  }

  private static DataDirectory newHome() throws StartupException {
    return DataDirectory.acquire(Path.of("target/test-homes", UUID.randomUUID().toString()));
  }

  private static EmbeddedDatabase startMigrated(DataDirectory home) throws StartupException {
    EmbeddedDatabase database = EmbeddedDatabase.start(Path.of("target/dist/mariadb"), home);
    DatabaseLogin owner = database.owner();
    DatabaseLogin runtime = database.runtime();
    Schema.migrate(owner.url(), owner.user(), owner.password(), runtime.user(), runtime.password());
    return database;
  }

  /** Copies a directory with everything in it. */
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  /** The files of a migrated database with no rows, created once for each process. */
  private static final class EmptyDatabase {
    private static @Nullable Path data;

    static synchronized Path data() throws StartupException {
      if (data == null) {
        try (DataDirectory home = newHome()) {
          startMigrated(home).close();
          data = home.folder("database").resolve("data");
        }
      }
      return data;
    }
  }

  /** Returns the services with the clock fixed at this time. */
  public Casework at(Instant now) {
    return new Casework(store, new ReferenceDataCache(TEXTS), InstantSource.fixed(now));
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

  Path heads() {
    return home.folder().resolve("heads");
  }

  TreeHeadDirectory headsFolder() {
    return new TreeHeadDirectory(heads());
  }

  @Override
  public void close() {
    store.close();
    database.close();
    home.close();
  }
}
