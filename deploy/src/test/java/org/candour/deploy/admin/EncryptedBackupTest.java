package org.candour.deploy.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.admin.BucketInstallation.NOTE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.candour.application.common.store.files.FileRepository;
import org.candour.deploy.admin.BucketInstallation.Run;
import org.candour.deploy.settings.FileSettings;
import org.candour.persistence.backup.BucketMark;
import org.candour.persistence.s3.S3ChunkStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("database")
@DisplayName("Backups and exports of a service with a backup key and a bucket")
class EncryptedBackupTest {
  private static final String KEY = "candour.backup.key";
  private static final String MARK = "health-check/in-use/0";
  private static final Map<String, String> AS_SET = Map.of();
  private static final Map<String, byte[]> OBJECTS = new TreeMap<>();

  @AutoClose private static BucketInstallation live;
  private static String reference;
  private static String file;
  private static Path key;
  private static Path otherKey;
  private static Path serviceKeys;
  private static Path backup;

  @BeforeAll
  static void back_up() throws Exception {
    live = new BucketInstallation();
    reference = live.openCase();
    file = live.attach(reference, NOTE);
    OBJECTS.putAll(live.bucket.objects);
    serviceKeys = live.home.resolve("keys");
    key = newPath();
    otherKey = newPath();
    Run.of(() -> live.tools.createBackupKey(key)).expect(0);
    Run.of(() -> live.tools.createBackupKey(otherKey)).expect(0);
    live.set(KEY, key);
    backup = newPath();
    live.backUp(backup, AS_SET)
        .expect(
            0, "It is encrypted", "holds 1 file from the bucket", "not hold the service's keys");
  }

  @AfterEach
  void repair_the_bucket() {
    live.bucket.beforeEachRequest = () -> {};
    live.bucket.objects.clear();
    live.bucket.objects.putAll(OBJECTS);
  }

  private static Path newPath() {
    return live.home.resolve(UUID.randomUUID().toString());
  }

  private static BucketInstallation emptyInstallation() throws Exception {
    BucketInstallation empty = new BucketInstallation();
    empty.set(KEY, key);
    return empty;
  }

  @Test
  void an_encrypted_backup_restores_a_case_and_its_file() throws Exception {
    assertThat(isAge(backup.resolve("rows/person.jsonl.gz.age"))).isTrue();
    try (BucketInstallation to = emptyInstallation()) {
      to.restore(backup, serviceKeys, AS_SET).expect(0, "1 file read back whole");

      assertThat(to.download(reference, file)).isEqualTo(NOTE);
    }
  }

  @Test
  @Tag("long")
  void all_data_is_stored_in_the_age_format() throws IOException {
    try (Stream<Path> all = Files.walk(backup)) {
      assertThat(all.filter(Files::isRegularFile).filter(path -> !isAge(path)))
          .extracting(path -> backup.relativize(path).toString())
          .containsOnly(
              "READ-ME.txt",
              "backup.json",
              "manifest.txt",
              "heads/kent.heads",
              "heads/kent.keys",
              "heads/kent.erased");
    }
    live.verifyBackup(backup, AS_SET).expect(0, "is complete", "signature is valid");
  }

  private static boolean isAge(Path path) {
    try {
      return ByteString.of(Files.readAllBytes(path)).utf8().startsWith("age-encryption.org/v1\n");
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  @Tag("long")
  void restores_into_an_empty_database_and_bucket_and_leaves_newer_files_until_told()
      throws Exception {
    String newer = "kent/" + "0".repeat(26) + "/0";
    try (BucketInstallation to = emptyInstallation()) {
      bad_input_changes_nothing(to);
      to.bucket.objects.put(newer, new byte[1]);
      to.bucket.objects.put("kent/an-operators-note", new byte[1]);
      Run.of(() -> to.installation.verify("", to.installation.heads()))
          .expect(0, "no partnerships");
      cleanBucket(to, true).expect(2, "Nothing was deleted. The database is empty");
      Path rotated = newPath();
      Files.copy(otherKey, rotated);
      Files.writeString(rotated, Files.readString(otherKey) + Files.readString(key));

      to.installation.headsFolder().appendToLog("kent", List.of());
      to.restore(backup, serviceKeys, Map.of(KEY, rotated.toString()))
          .expect(
              0,
              "erased again when the service starts",
              "1 file read back whole",
              "1 file that this database does not refer to");

      assertThat(to.download(reference, file)).isEqualTo(NOTE);
      cleanBucket(to, false).expect(0, "(kent 1)");
      assertThat(to.bucket.objects).containsKey(newer);
      cleanBucket(to, true).expect(0, "Deleted 1 file");
      assertThat(to.bucket.objects)
          .containsOnlyKeys("kent/" + file + "/0", "kent/" + file + "/1", "kent/an-operators-note");
    }
  }

  @Test
  @Tag("long")
  void a_trial_writes_only_to_a_spare_bucket_and_database() throws Exception {
    Map<String, String> liveBucket = Map.of("candour.files.store", live.bucket.url());
    try (BucketInstallation to = emptyInstallation()) {
      to.restore(backup, serviceKeys, liveBucket, "trial").expect(2, "may be the live bucket");
      assertThat(live.bucket.objects).containsOnlyKeys(OBJECTS.keySet());

      live.bucket.objects.clear(); // the service erases its only file
      live.markBucket();
      to.restore(backup, serviceKeys, liveBucket, "trial").expect(2, "This is a live bucket");
      assertThat(live.bucket.objects).containsOnlyKeys(MARK);
      assertThat(to.isEmpty()).isTrue();

      to.restore(backup, serviceKeys, AS_SET, "trial")
          .expect(0, "This was a trial", "1 file read back whole");
      assertThat(to.installation.heads()).doesNotExist();
      assertThat(to.filesKey()).doesNotExist();
      try (BucketInstallation again = emptyInstallation()) {
        again
            .restore(backup, serviceKeys, Map.of("candour.files.store", to.bucket.url()), "trial")
            .expect(0);
      }
    }
  }

  @Test
  @Tag("long")
  void a_real_restore_writes_to_the_live_bucket_only_when_its_service_has_stopped()
      throws Exception {
    Map<String, String> liveBucket = Map.of("candour.files.store", live.bucket.url());
    try (BucketInstallation to = emptyInstallation()) {
      live.bucket.objects.clear();
      live.bucket.beforeEachRequest =
          () -> live.bucket.objects.put(MARK, ByteString.utf8(Instant.now().toString()).array());
      to.restore(backup, serviceKeys, liveBucket).expect(2, "a running service is using it");
      assertThat(live.bucket.objects).containsOnlyKeys(MARK);
      assertThat(to.isEmpty()).isTrue();

      live.bucket.beforeEachRequest = () -> {};
      BucketMark.renew(live.bucket.client(""), Instant.now().minusSeconds(145));
      to.restore(backup, serviceKeys, liveBucket).expect(0, "1 file read back whole");
    }
  }

  private static Run cleanBucket(BucketInstallation at, boolean delete) {
    return Run.of(
        () -> at.tools.cleanBucket(at.installation.database().owner(), at.storage(AS_SET), delete));
  }

  private static void bad_input_changes_nothing(BucketInstallation to) throws IOException {
    Map<Map<String, String>, String> refusals =
        Map.of(
            Map.of(KEY, otherKey.toString()), "encrypted with a key that is not in " + otherKey,
            Map.of(KEY, ""), "This backup is encrypted. Set candour.backup.key",
            Map.of(KEY, newPath().toString()), "There is no such file",
            Map.of("candour.files.store", ""), "Set candour.files.store",
            Map.of("candour.files.store.id", "another"), "InvalidAccessKeyId");
    refusals.forEach(
        (settings, reason) ->
            to.restore(backup, serviceKeys, settings).expect(2, "Nothing was restored. ", reason));
    live.verifyBackup(backup, Map.of(KEY, otherKey.toString())).expect(2, "was not verified");

    for (String name :
        new String[] {"rows/person.jsonl.gz.age", "files/kent/" + file + ".zip.age"}) {
      Path cut = newPath();
      InstallationFixture.copy(backup, cut);
      String before = hash(cut.resolve(name));
      cutShort(cut.resolve(name));
      to.restore(cut, serviceKeys, AS_SET).expect(2, "cut short: " + name + " does not match");
      live.verifyBackup(cut, AS_SET).expect(1, "cut short: " + name);

      // without a signing key, only decryption can tell that the manifest was changed to match
      Path manifest = cut.resolve("manifest.txt");
      Files.writeString(
          manifest, Files.readString(manifest).replace(before, hash(cut.resolve(name))));
      to.restore(cut, Path.of("no-keys"), AS_SET).expect(2, name + " cannot be read");
    }
    assertThat(to.isEmpty()).isTrue();
  }

  private static String hash(Path path) throws IOException {
    return ByteString.of(Files.readAllBytes(path)).sha256().hex();
  }

  private static void cutShort(Path path) throws IOException {
    byte[] whole = Files.readAllBytes(path);
    Files.write(path, Arrays.copyOf(whole, whole.length - 10));
  }

  @Test
  @Tag("long")
  void a_backup_that_only_verifies_the_bucket_is_not_restored_without_its_files_unless_allowed()
      throws Exception {
    Path small = newPath();
    live.backUp(small, Map.of("candour.backup.files", "verify", KEY, ""))
        .expect(0, "does NOT hold the 1 file", "It is NOT encrypted");
    assertThat(small.resolve("files")).doesNotExist();
    live.verifyBackup(small, AS_SET).expect(0, "Each is still there");
    try (BucketInstallation to = emptyInstallation()) {
      String missing = "1 file is in neither the backup nor the bucket: kent/" + file;
      to.verifyBackup(small, AS_SET).expect(1, "INCOMPLETE", missing);
      to.restore(small, serviceKeys, AS_SET).expect(2, missing);
      assertThat(to.isEmpty()).isTrue();
      to.restore(small, serviceKeys, AS_SET, "allow-missing-files")
          .expect(1, "missing from the bucket");
    }
  }

  @Test
  @Tag("long")
  void a_file_that_the_bucket_lacks_is_named_by_every_command() {
    live.bucket.objects.remove("kent/" + file + "/1");
    String missing = "1 file is missing from the bucket, or may not be read: kent/" + file;
    Path lacking = newPath();

    live.verify(AS_SET).expect(1, "kent: NOT INTACT", missing);
    live.backUp(lacking, AS_SET).expect(1, "CANNOT BE RELIED ON", missing);
    live.verifyBackup(lacking, AS_SET).expect(1, "kent/" + file);
    export(newPath()).expect(1, "It LACKS 1 file", "kent/" + file);
  }

  @Test
  @Tag("long")
  void verify_says_intact_only_after_reading_the_bucket() {
    live.verify(AS_SET).expect(0, "kent: intact", "1 file read whole");
    assertThat(live.verify(Map.of("candour.files.store", "")).expect(2, "NOT FULLY CHECKED"))
        .doesNotContain("intact");
    live.verify(Map.of("candour.files.store.id", "another")).expect(2, "InvalidAccessKeyId");
    live.bucket.objects.put("kent/" + file + "/1", new byte[20]);
    live.verify(AS_SET).expect(1, "corrupt or changed: kent/" + file);
  }

  @Test
  @Tag("long")
  void a_file_that_the_service_deletes_during_a_backup_is_no_fault() throws Exception {
    try (BucketInstallation busy = emptyInstallation()) {
      String deleted = busy.attach(busy.openCase(), "A note.");
      busy.bucket.beforeEachRequest =
          () -> {
            busy.bucket.objects.clear();
            busy.installation
                .store()
                .inTransaction(
                    tx ->
                        tx.repository(FileRepository.class)
                            .remove(BucketInstallation.KENT, deleted));
          };
      Path folder = newPath();
      busy.backUp(folder, AS_SET).expect(0, "1 file that the service deleted meanwhile");
      busy.verifyBackup(folder, AS_SET).expect(0);
    }
  }

  @Test
  @Tag("long")
  void a_backup_or_export_without_the_data_directory_is_no_success() {
    Map<String, String> elsewhere =
        Map.of(
            "candour.heads.key", newPath().toString(),
            "candour.heads.folder", newPath().toString());
    Path folder = newPath();
    assertThat(live.backUp(folder, elsewhere).expect(1, "NOT signed", "lacks the tree heads"))
        .doesNotContain("intact");
    live.verifyBackup(folder, AS_SET).expect(1, "not signed", "lacks the tree heads");
    export(newPath(), Map.of("candour.files.key", newPath().toString()))
        .expect(1, "attachments CANNOT be read");
  }

  @Test
  @Tag("long")
  void nothing_is_written_if_the_key_is_lost() {
    Path folder = newPath();
    live.backUp(folder, Map.of(KEY, newPath().toString())).expect(2, "No backup was made.");
    assertThat(folder).doesNotExist();
  }

  private static Run export(Path to) {
    return export(to, AS_SET);
  }

  private static Run export(Path to, Map<String, String> changes) {
    return Run.of(
        () ->
            live.tools.exportPartnership(
                live.installation.database().owner(), "kent", to, live.storage(changes)));
  }

  private static Run importInto(BucketInstallation to, Path export, Map<String, String> changes) {
    return Run.of(
        () ->
            to.tools.importPartnership(
                to.installation.database().owner(), export, to.storage(changes)));
  }

  @Test
  @Tag("long")
  void an_export_is_encrypted_and_carries_the_files_of_the_bucket() throws Exception {
    Path export = newPath();
    export(export).expect(0, "It is encrypted");
    export(export).expect(2, "Something already exists");
    assertThat(isAge(export)).isTrue();
    Path cut = Files.copy(export, newPath());
    cutShort(cut);
    try (BucketInstallation to = emptyInstallation()) {
      FileSettings.fromSettings(to.settings(AS_SET), to.installation.home());
      importInto(to, export, Map.of(KEY, otherKey.toString())).expect(2, "a key that is not in");
      importInto(to, export, Map.of(KEY, "")).expect(2, "This export is encrypted");
      importInto(to, cut, AS_SET).expect(2, "copied completely");
      assertThat(to.isEmpty()).isTrue();

      importInto(to, export, AS_SET).expect(0, "signature is valid");

      assertThat(to.download(reference, file)).isEqualTo(NOTE);
    }
  }

  @Test
  @Tag("long")
  void an_export_that_fails_leaves_no_file() {
    Path export = newPath();
    live.bucket.beforeEachRequest =
        () -> {
          if (Files.exists(export)) {
            live.bucket.objects.clear();
          }
        };
    export(export).expect(2, "was not exported");
    assertThat(export).doesNotExist();
  }

  @ParameterizedTest(name = "bucket at \"{0}\", prefix \"{1}\"")
  @Tag("long")
  @CsvSource({"/files, ''", "/files, /live", "'', ''", "'', /live"})
  void a_bucket_is_listed_whichever_way_its_url_names_it(String root, String prefix)
      throws IOException {
    try (LoopbackBucket bucket = new LoopbackBucket(root)) {
      S3ChunkStore store = bucket.client(prefix);
      for (int number = 0; number < 3; number++) {
        store.put(BucketInstallation.KENT, file, number, ByteString.utf8("chunk"));
      }
      bucket.objects.put("trial/dudley/" + file + "/0", new byte[1]);
      assertThat(store.list())
          .isEqualTo(Map.of(new S3ChunkStore.StoredFile(BucketInstallation.KENT, file), 3));
    }
  }
}
