package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.candour.application.Casework;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackWorkTrigger;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.deploy.database.TestDatabase;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Test fixture: the services on a private copy of the demo, on Wednesday 10 June 2026. Each
 * partnership is seeded once for each process.
 */
public final class DemoFixture implements AutoCloseable {
  /** Where the clock of each copy starts. It gains a millisecond whenever it is read. */
  public static final Instant START = Instant.parse("2026-06-10T09:10:00Z");

  public static final FileStorageConfig STORAGE =
      FileStorageConfig.of(new FileKeys(ByteString.of(new byte[FileKeys.MIN_SECRET_LENGTH])));

  private static final Instant SEEDED = Instant.parse("2026-06-10T09:00:00Z");
  private static @Nullable InstallationFixture original;

  public final InstallationFixture installation;
  public final InstantSource clock;
  public final ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
  public final Casework casework;
  final FileStorageConfig storage = STORAGE;
  final AttachmentService attachments;
  final PackWorkTrigger packTrigger = new PackWorkTrigger();
  final PackService packs;
  final PublicationService publications;
  final PublicPageService publicPage;
  final PartnershipProvisioner provisioner;
  final DemoSeeder seeder;

  private final AtomicLong millis = new AtomicLong();

  /** Creates the services without seeding. */
  DemoFixture(InstallationFixture installation, Instant start) {
    this.installation = installation;
    Store store = installation.store();
    clock = () -> start.plusMillis(millis.getAndIncrement());
    casework = new Casework(store, cache, clock, storage);
    attachments = new AttachmentService(store, cache, clock, storage);
    packs = new PackService(store, cache, clock, storage, packTrigger);
    publications = new PublicationService(store, cache, clock, storage);
    publicPage = new PublicPageService(store, cache, clock, storage);
    provisioner = new PartnershipProvisioner(store, InstallationFixture.TEXTS, clock);
    seeder =
        new DemoSeeder(
            null,
            provisioner,
            casework,
            new DemoDocumentGenerator(attachments, packs, publications, publicPage),
            clock);
  }

  /** Copies every bundled partnership. */
  public static DemoFixture copyOfAll() throws Exception {
    return copyOf(InstallationFixture.TEXTS.bundled().keySet().toArray(String[]::new));
  }

  public static DemoFixture copyOf(String... partnerships) throws Exception {
    return copy(originalWith(partnerships), START, partnerships);
  }

  /** Copies these partnerships as they are now. The copy's clock goes on from this one's. */
  DemoFixture copy(String... partnerships) throws Exception {
    return copy(installation.database(), clock.instant(), partnerships);
  }

  private static DemoFixture copy(TestDatabase source, Instant start, String... partnerships)
      throws Exception {
    TestDatabase database = TestDatabase.migrated();
    database.copyFrom(source, List.of(partnerships));
    return new DemoFixture(InstallationFixture.on(database), start);
  }

  /** Writes one partnership as a new demo does, with its imported history, learning and reports. */
  public static DemoFixture withHistory(TestDatabase database, PartnershipId partnership)
      throws Exception {
    DemoFixture demo = new DemoFixture(InstallationFixture.on(database), SEEDED);
    DemoPartnershipWriter writer =
        new DemoPartnershipWriter(
            null, demo.installation.store(), InstallationFixture.TEXTS, demo.clock, demo.storage);
    assertThat(writer.write(partnership)).as("scripts that stopped early").isEmpty();
    return demo;
  }

  /** Runs the case scripts in {@code demonstration/NAME.yaml}. */
  public void runScripts(PartnershipId partnership, String name) {
    assertThat(seeder.runScripts(partnership, DemoDataFiles.read(name)))
        .as("scripts that stopped early")
        .isEmpty();
  }

  static synchronized TestDatabase originalWith(String... partnerships) throws Exception {
    if (original == null) {
      original = InstallationFixture.create(); // never closed, so that no test reuses it
    }
    for (String partnership : partnerships) {
      assertThat(new DemoFixture(original, SEEDED).seeder.open(new PartnershipId(partnership)))
          .as("scripts that stopped early")
          .isEmpty();
    }
    return original.database();
  }

  /** Seeds the whole demo, with its files, and fails if a script stops early. */
  public static void seed(InstallationFixture installation, Instant start) {
    assertThat(new DemoFixture(installation, start).seeder.open())
        .as("scripts that stopped early")
        .isEmpty();
  }

  void advance(Duration time) {
    millis.addAndGet(time.toMillis());
  }

  @Override
  public void close() {
    installation.close();
  }
}
