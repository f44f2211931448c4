package org.candour.deploy.production;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.deploy.admin.LoopbackBucket;
import org.candour.deploy.launch.CommandRun;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.settings.LastBackup;
import org.candour.proof.TreeHeadDirectory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keycloak itself does not run: one table stands for its database. */
@Tag("long")
@DisplayName("Compose's backup and recovery scripts, on MySQL 8.4")
class ComposeBackupsIT {
  private static final String BACKUPS = "var/lib/candour-backups/";
  private static final String ACCOUNTS = "select id from keycloak.USER_ENTITY order by id";

  @AutoClose private LoopbackBucket bucket;
  @AutoClose private ComposeProcesses compose;
  private String firstCase;

  @BeforeEach
  void upgrade_a_deployment_whose_log_is_in_the_data_directory() throws Exception {
    bucket = new LoopbackBucket("/files");
    compose = new ComposeProcesses();
    compose.install(
        Map.of(
            "CANDOUR_FILES_STORE",
            bucket.url(),
            "CANDOUR_FILES_STORE_REGION",
            "eu-west-2",
            "CANDOUR_FILES_STORE_ID",
            "candour",
            "CANDOUR_FILES_STORE_SECRET",
            "secret",
            "AWS_EC2_METADATA_DISABLED",
            "true"));
    compose
        .shell(
            "touch var/lib/mysql-keyring/keyring; ENTRYPOINT='docker-entrypoint.sh mysqld' docker compose --file earlier up --detach --wait database")
        .expect(0);
    compose.stopDatabase();
    compose.startDatabase();
    compose.run("migrate migrate").expect(0);
    compose.sql("create table keycloak.USER_ENTITY (id int primary key)");
    try (ComposeCasework work = new ComposeCasework(compose, bucket)) {
      work.openPartnership();
      firstCase = work.refer("Ida Quillfeather");
    }
  }

  @Test
  void recover_to_a_chosen_second_or_to_the_end_of_the_log() throws Exception {
    // The account is made between the halves, so replaying both from one position would make it
    // twice.
    withoutKeycloak("now");
    addAccount(1);
    compose.run("backup catch-up").expect(0);
    String backup = names().last();
    Instant afterBackup = Polling.nextSecond();
    String kept;
    String lost;
    Instant chosen;
    restartAndRotate();
    try (ComposeCasework work = new ComposeCasework(compose, bucket)) {
      kept = work.refer("Nia Alder");
      addAccount(2);
      chosen = Polling.nextSecond();
      addAccount(3);
      work.eraseName(firstCase);
      lost = work.refer("Oli Birch");
    }
    List<String> atTheEnd = checksums();
    badInputChangesNothing(backup);

    loseTheDatabaseDuringACommit();
    restoreToTime(backup + " latest").expect(0, "incomplete or damaged");
    compose.shell("BINARY_LOG=off docker compose --file any up --detach --wait database").expect(0);
    assertThat(checksums()).isEqualTo(atTheEnd);

    restoreToTime(backup + " " + chosen).expect(0);
    compose.startDatabase();
    assertThat(compose.sql(ACCOUNTS)).containsExactly("1", "2");
    try (ComposeCasework work = new ComposeCasework(compose, bucket)) {
      assertThat(work.start()).isTrue();
      assertThat(work.history(firstCase)).isNotEmpty().doesNotContain("Ida Quillfeather");
      assertThat(work.attachment(kept)).isEqualTo("Nia Alder");
      assertThat(work.history(lost)).isEmpty();
      assertThat(work.startOfLostPeriod()).isBetween(afterBackup, chosen);
      assertThat(work.refer("Pia Cedar")).isNotEqualTo(lost);
    }
    compose.run("migrate verify").expect(0, "were lost");
    compose.run("migrate clean-bucket delete").expect(0, "Deleted 1 file");
    restoreToTime("undo").expect(2, "has been started since");
    restoreToTime("finish").expect(0);
    assertThat(compose.path("var/lib/mysql/.set-aside")).doesNotExist();
  }

  /** The log then spans several files, and has grants and a schema change, as after an upgrade. */
  private void restartAndRotate() throws Exception {
    compose.compose("kill database").expect(0);
    compose.startDatabase();
    compose.sql(
        "create table candour.added (id int primary key); grant select on candour.person to candour_app; flush binary logs");
  }

  private void badInputChangesNothing(String backup) throws Exception {
    restoreToTime(backup + " '2020-01-14 15:40'").expect(2, "is not a time with a zone");
    restoreToTime(backup + " '2020-07-14 15:40 BST'").expect(2, "Choose an earlier one");
    restoreToTime(backup + " 2999-01-14T15:40Z").expect(2, "is in the future");
    restoreToTime("monday latest").expect(2, "There is no backup named monday");
    restoreToTime("undo").expect(2, "No database has been set aside");
    compose.shell("files=(var/lib/mysql-log/from-*); mv ${files[-2]} tmp").expect(0);
    restoreToTime(backup + " latest").expect(2, "The binary log has a gap");
    compose.shell("mv tmp/from-* var/lib/mysql-log").expect(0);
    assertThat(compose.sql(ACCOUNTS)).hasSize(3);
  }

  /** Docker then restarts the container, which creates an empty database beside the old log. */
  private void loseTheDatabaseDuringACommit() throws Exception {
    addAccount(4);
    compose.compose("kill database").expect(0);
    List<String> log = Files.readAllLines(compose.path("var/lib/mysql-log/log.index"));
    compose.shell("find var/lib/mysql -mindepth 1 -delete").expect(0);
    compose.startDatabase();
    // last, because starting the server repairs the file
    try (FileChannel last =
        FileChannel.open(Path.of(log.get(log.size() - 1)), StandardOpenOption.WRITE)) {
      last.truncate(last.size() - 10);
    }
  }

  @Test
  void put_the_database_back_if_the_log_proves_to_be_damaged() throws Exception {
    compose.run("backup now").expect(0);
    addAccount(1);
    List<String> log = Files.readAllLines(compose.path("var/lib/mysql-log/log.index"));
    compose.sql("flush binary logs");
    addAccount(2);
    List<String> before = checksums();
    try (FileChannel file =
        FileChannel.open(Path.of(log.get(log.size() - 1)), StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.allocate(8), file.size() - 100);
    }

    restoreToTime(names().last() + " latest").expect(2, "The recovery did not finish");
    restoreToTime("undo").expect(0);

    compose.startDatabase();
    assertThat(checksums()).isEqualTo(before);
    assertThat(new TreeHeadDirectory(compose.home().resolve("heads")).pendingRestore()).isEmpty();
    theDailyEventExpiresEvenTheEarlierReleasesLog();
  }

  private void theDailyEventExpiresEvenTheEarlierReleasesLog() throws Exception {
    Path earlier = compose.path("var/lib/mysql/binlog.000001");
    Files.setLastModifiedTime(earlier, FileTime.from(Instant.now().minus(Duration.ofDays(8))));
    compose.sql("alter event mysql.rotate_binary_log on schedule every 1 second");
    Polling.until("the log expires", () -> !Files.exists(earlier));
  }

  @Test
  void retry_only_the_failed_half_and_keep_the_last_good_pair() throws Exception {
    LastBackup metric = new LastBackup(compose.home());
    withoutKeycloak("now");
    // A name in the future is never due again, even if the test runs at 02:30.
    compose
        .shell("cd %s; mv %s 2999; echo 2999 0 >last-attempt".formatted(BACKUPS, names().last()))
        .expect(0);
    String good = "2999";
    withoutKeycloak("catch-up");
    assertThat(metric.time()).isEmpty();
    compose.run("backup recent").expect(1);
    compose.run("backup catch-up").expect(0);
    compose.run("backup recent").expect(0);
    assertThat(metric.time()).isPresent();
    assertPairs(good);

    Instant lastSuccess = age(good, 41);
    Files.setLastModifiedTime(compose.path(BACKUPS + "last-success"), FileTime.from(lastSuccess));
    compose
        .shell("CANDOUR_DB_OWNER_USER=unknown opt/candour/backups now")
        .expect(2, "Candour was not backed up");
    assertPairs(good);

    bucket.objects.clear();
    compose.run("backup now").expect(1, "missing from the bucket");
    String faulty = names().first();
    age(faulty, 40);
    compose.run("backup now").expect(1, "missing from the bucket");
    String newest = names().first();
    assertThat(newest).isNotEqualTo(faulty);
    assertPairs(good, newest);
    assertThat(metric.time()).contains(lastSuccess);
  }

  /** Makes a pair this many days old, and returns when it was complete. */
  private Instant age(String name, int days) throws Exception {
    Instant made = Instant.now().minus(Duration.ofDays(days)).truncatedTo(ChronoUnit.SECONDS);
    Path metadata = compose.path(BACKUPS + name + "/backup.json");
    Files.writeString(
        metadata,
        Files.readString(metadata)
            .replaceFirst("(\"made\":\")[^\"]+", "$1" + made.minusSeconds(60)));
    compose.shell("touch -d %s %skeycloak/%s.*".formatted(made, BACKUPS, name)).expect(0);
    return made;
  }

  private void assertPairs(String... expected) {
    assertThat(names()).containsOnly(expected);
    assertThat(compose.path(BACKUPS + "keycloak").toFile().list())
        .hasSameElementsAs(
            Stream.of(expected)
                .flatMap(name -> Stream.of(name + ".sql.gz.age", name + ".position"))
                .toList());
  }

  private SortedSet<String> names() {
    return new TreeSet<>(
        List.of(compose.path(BACKUPS).toFile().list((in, name) -> name.matches("[0-9-]+"))));
  }

  private void withoutKeycloak(String command) throws Exception {
    compose.sql("alter user keycloak account lock");
    compose.run("backup " + command).expect(2, "Keycloak was not backed up");
    compose.sql("alter user keycloak account unlock");
  }

  private void addAccount(int id) throws Exception {
    compose.sql("insert into keycloak.USER_ENTITY values (" + id + ")");
  }

  private CommandRun restoreToTime(String arguments) throws Exception {
    return compose.shell("opt/candour/restore-to-time " + arguments);
  }

  /** Leaves out the two tables in which a restore records itself. */
  private List<String> checksums() throws Exception {
    List<String> tables =
        compose.sql(
            "select concat(table_schema, '.', table_name) from information_schema.tables where table_schema in ('candour', 'keycloak') and table_name not in ('restored', 'flyway_schema_history') order by 1");
    return compose.sql("checksum table " + String.join(", ", tables));
  }
}
