package org.candour.deploy.opening;

import static org.candour.deploy.opening.PolicyOffice.done;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.files.FileView;
import org.candour.casework.files.SentFile;
import org.candour.casework.files.Where;
import org.candour.casework.record.AfterRestore;
import org.candour.casework.record.SignedHeads;
import org.candour.casework.request.Policies;
import org.candour.casework.retention.RecordOf;
import org.candour.casework.retention.RetentionView;
import org.candour.criteria.Value;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.journal.Basis;
import org.candour.operating.Founding;
import org.candour.persistence.RecordCheck;
import org.candour.persistence.Schema;
import org.candour.persistence.StartCheck;
import org.candour.persistence.whole.DatabaseBackup;
import org.candour.persistence.whole.DatabaseRestore;
import org.candour.proof.Octets;
import org.candour.proof.SigningKey;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.At;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The database is lost after a backup. Some data was erased and some written after the backup was
 * taken.
 */
@Tag("database")
@DisplayName("A database that was lost and restored from its backup")
class RestoredDatabaseTest {
  private static final Instant SPRING = Instant.parse("2026-04-14T10:00:00Z");
  private static final Instant NIGHT = Instant.parse("2026-12-23T03:00:00Z");
  private static final Instant DAY = Instant.parse("2026-12-23T10:00:00Z");
  private static final Instant EVENING = Instant.parse("2026-12-23T19:00:00Z");
  private static final PartnershipId KENT = new PartnershipId("kent");
  private static final Who UNIT = new Who(KENT, new PersonId("hannah"));
  private static final byte[] NOTE = "A note.".getBytes(StandardCharsets.UTF_8);
  private static final PartnershipId DUDLEY = new PartnershipId("dudley");
  private static final Who KEEPER = new Who(DUDLEY, new PersonId("angela"));
  private static final String NAME = "Ida Quillfeather";

  private static OwnDatabase from;
  private static OwnDatabase to;
  private static SigningKey key;
  private static Path backup;
  private static Path keys;
  private static String kept;
  private static String lost;
  private static RecordOf pastItsTime;

  @BeforeAll
  static void back_up_and_go_on() throws Exception {
    from = OwnDatabase.start();
    to = OwnDatabase.start();
    key = SigningKey.generate();
    Files.writeString(headsKey(from), key.pem());
    PartnershipOpening opening =
        new PartnershipOpening(from.store(), OwnDatabase.TEXTS, InstantSource.fixed(NIGHT));
    opening.open(KENT);
    pastItsTime = ofLastSpring();
    opening.appoint(
        KENT,
        List.of(Holder.ofPost(UNIT.person(), "Hannah", "county-council", "partnership-manager")));
    kept = refer(from, NIGHT);
    attach();
    done(
        from.at(NIGHT)
            .retention()
            .on(KEEPER, ofDudley(NIGHT), new Command.PlaceHold("A claim."), Terms.now()));
    seal(from, NIGHT);
    backup = from.home().folder().resolve("monday");
    keys = from.home().folder().resolve("monday-keys");
    String said = backedUp(backup, keys);
    assertTrue(said.startsWith("0 "), said);
    erase(kept);
    done(from.at(DAY).retention().on(KEEPER, pastItsTime, new Command.EraseRecord(), Terms.now()));
    seal(from, DAY);
    lost = refer(from, DAY);
    seal(from, DAY);
  }

  @AfterAll
  static void stop() {
    from.close();
    to.close();
  }

  private static Path headsKey(OwnDatabase in) {
    return in.home().folder().resolve("heads.pem");
  }

  private static SignedHeads heads(OwnDatabase in, Instant now) {
    return new SignedHeads(in.store(), key, in.headsFolder(), InstantSource.fixed(now));
  }

  private static void seal(OwnDatabase in, Instant now) {
    for (String one : List.of("kent", "dudley")) {
      assertEquals(
          "", heads(in, now).seal(new PartnershipId(one)).refused().orElse(""), "was signed");
    }
  }

  private static String refer(OwnDatabase in, Instant now) {
    Outcome<CaseView> outcome =
        in.at(now)
            .cases()
            .refer(
                UNIT,
                new Command.Refer(
                    "rapid-review",
                    "county-council",
                    Map.of(
                        "panel-notified", new Value.YesNo(true),
                        "child-name", new Value.Text(NAME)),
                    Map.of(
                        "national-reference", new Value.Text("N-1"),
                        "initial-assessment", new Value.Text("Line one\nline two"))),
                Terms.now());
    return done(outcome).reference();
  }

  /** Creates a partnership that retains cases opened by mistake for a month, and one such case. */
  private static RecordOf ofLastSpring() {
    Octets text =
        Octets.utf8(
            OwnDatabase.TEXTS.shipped().get("dudley").utf8()
                + "retention: { cases without a review: { kept for: 1 month, rule: DU-N-99,"
                + " says: A month., cites: Framework, level: refuse } }\n");
    from.store()
        .untilDone(
            tx -> {
              Founding.open(tx, DUDLEY, OwnDatabase.TEXTS.framework(text), text, SPRING);
              return true;
            });
    new PartnershipOpening(from.store(), OwnDatabase.TEXTS, InstantSource.fixed(SPRING))
        .appoint(
            DUDLEY,
            List.of(
                Holder.ofPost(KEEPER.person(), "Angela", "dudley-council", "business-manager")));
    RecordOf its = ofDudley(SPRING);
    Command.OnCase mistake = new Command.SetAside(Optional.empty(), "Sent twice.");
    done(from.at(SPRING).cases().on(KEEPER, its.subject(), mistake, Terms.now()));
    return its;
  }

  /** Creates the case as a report, so that it is recorded even if incomplete. */
  private static RecordOf ofDudley(Instant now) {
    Command.Refer referral =
        new Command.Refer(
            "child-rapid-review",
            "dudley-council",
            Map.of("child-name", new Value.Text(NAME)),
            Map.of());
    Terms report =
        new Terms(
            Basis.REPORT,
            Optional.of(new At(now)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return new RecordOf.Case(
        done(from.at(now).cases().refer(KEEPER, referral, report)).reference());
  }

  private static void holds_stand_and_what_was_past_its_time_is_erased_as_that() {
    RetentionView.Listed all = to.at(EVENING).retention().list(KEEPER).orElseThrow();
    assertEquals(1, all.held().size());
    assertEquals(List.of(), all.past());
    String its =
        to.at(EVENING)
            .cases()
            .view(KEEPER, pastItsTime.subject())
            .orElseThrow()
            .history()
            .toString();
    assertTrue(its.contains("RetentionEnded") && !its.contains(NAME), its);
  }

  private static void attach() throws IOException {
    Outcome<FileView> attached =
        from.files(NIGHT)
            .attach(
                UNIT,
                new Where.InCase(kept),
                new SentFile("note.txt", new ByteArrayInputStream(NOTE)),
                Terms.now());
    assertInstanceOf(Outcome.Done.class, attached);
  }

  private static void erase(String reference) {
    CaseView view = from.at(DAY).cases().view(UNIT, reference).orElseThrow();
    List<Command.Erase.Answer> names =
        view.history().stream()
            .filter(e -> e.what().answers().containsKey("child-name"))
            .map(e -> new Command.Erase.Answer(e.place(), "child-name"))
            .toList();
    done(
        from.at(DAY)
            .cases()
            .on(
                UNIT,
                reference,
                new Command.Erase(names, "The family asked for it."),
                Terms.now().having(view.tag())));
  }

  private static String said(Callable<String> work) throws Exception {
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(said, true, StandardCharsets.UTF_8));
    try {
      return work.call() + " " + said.toString(StandardCharsets.UTF_8);
    } finally {
      System.setOut(before);
    }
  }

  private static String backedUp(Path folder, Path keys) throws Exception {
    DatabaseLogin owner = from.database().owner();
    String filesKey = from.filesKey().toString();
    return said(
        () ->
            DatabaseBackup.run(
                owner.url(),
                owner.user(),
                owner.password(),
                folder.toString(),
                from.heads().toString(),
                keys.toString(),
                headsKey(from).toString(),
                filesKey));
  }

  private static String restored(Path folder, String copies) throws Exception {
    DatabaseLogin owner = to.database().owner();
    return said(
        () ->
            DatabaseRestore.run(
                owner.url(),
                owner.user(),
                owner.password(),
                folder.toString(),
                to.heads().toString(),
                copies,
                headsKey(to).toString(),
                to.home().folder().resolve("files.key").toString()));
  }

  private static String verified(Path heads) throws Exception {
    DatabaseLogin runtime = to.database().runtime();
    return said(
        () ->
            RecordCheck.run(
                runtime.url(), runtime.user(), runtime.password(), "kent", heads.toString()));
  }

  private static void bringUp() {
    DatabaseLogin owner = to.database().owner();
    DatabaseLogin runtime = to.database().runtime();
    Schema.bringUp(owner.url(), owner.user(), owner.password(), runtime.user(), runtime.password());
  }

  private static AfterRestore firstStart() {
    return new AfterRestore(
        to.store(),
        heads(to, EVENING),
        to.headsFolder(),
        new Policies(OwnDatabase.TEXTS),
        InstantSource.fixed(EVENING));
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path one : all.toList()) {
        Path there = to.resolve(from.relativize(one).toString());
        Files.createDirectories(there.getParent());
        Files.copy(one, there);
      }
    }
  }

  @Test
  void goes_on_without_what_was_erased_and_says_what_was_lost() throws Exception {
    bad_backups_are_refused();
    copy(from.heads(), to.heads()); // that directory was on another machine and survived
    String said = restored(backup, keys.toString());
    assertTrue(said.startsWith("0 "), said);
    assertTrue(said.contains("erased again when the service starts"), said);
    assertTrue(restored(backup, keys.toString()).contains("never writes over anything"));
    bringUp();
    assertTrue(verified(to.heads()).startsWith("0 "), "before the first start");

    assertTrue(firstStart().settle());
    assertFalse(firstStart().settle());
    seal(to, EVENING);

    CaseView view = to.at(EVENING).cases().view(UNIT, kept).orElseThrow();
    assertFalse(view.history().toString().contains(NAME), "erased since the backup");
    assertTrue(to.at(EVENING).cases().view(UNIT, lost).isEmpty());
    assertArrayEquals(NOTE, file());
    holds_stand_and_what_was_past_its_time_is_erased_as_that();
    String now = verified(to.heads());
    assertTrue(now.startsWith("0 "), now);
    assertTrue(now.contains("Signed heads 2 to 3 were lost"), now);
    assertTrue(
        Files.readString(to.headsFolder().heads("kent"))
            .startsWith(Files.readString(from.headsFolder().heads("kent"))),
        "nothing is taken out of the copy outside");
    String old = verified(from.heads());
    assertTrue(old.startsWith("0 "), "by an old copy of the heads: " + old);

    refer(to, EVENING);
    seal(to, EVENING);
    assertTrue(verified(to.heads()).startsWith("0 "));
    nobody_has_it_cut_back_by_the_database_alone();
  }

  @Test
  void says_at_a_start_when_its_files_do_not_open_or_a_clock_is_off() throws Exception {
    String url = from.database().owner().url();
    assertEquals("", seenTo(url, from.filesKey()));
    Path another = from.home().folder().resolve("another.key");
    Files.write(another, Base64.getEncoder().encode(new byte[32]));
    String closed = seenTo(url, another);
    assertTrue(closed.contains("does not open by the key in candour.files.key"), closed);
    String off = seenTo(url + ",timestamp=1000000000", from.filesKey());
    assertTrue(off.matches("The clocks .* are \\d+ seconds apart\\. .*"), off);
  }

  private static String seenTo(String url, Path filesKey) throws Exception {
    DatabaseLogin owner = from.database().owner();
    return StartCheck.run(url, owner.user(), owner.password(), filesKey.toString());
  }

  private static byte[] file() throws IOException {
    Where where = new Where.InCase(kept);
    FileView file = to.files(EVENING).list(UNIT, where).orElseThrow().files().get(0);
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    to.files(EVENING).open(UNIT, where, file.id()).orElseThrow().writeTo(content);
    return content.toByteArray();
  }

  private static void nobody_has_it_cut_back_by_the_database_alone() throws SQLException {
    DatabaseLogin owner = to.database().owner();
    try (Connection connection =
            DriverManager.getConnection(owner.url(), owner.user(), owner.password());
        Statement statement = connection.createStatement()) {
      statement.execute(
          "insert into restored (id, backup_at, restored_at, whole) values ('x', now(), now(), 1)");
      assertThrows(IllegalStateException.class, () -> firstStart().settle());
      statement.execute("delete from restored where id = 'x'");
    }
  }

  private static void bad_backups_are_refused() throws Exception {
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)));
    assertTrue(backedUp(backup, keys.resolve("x")).contains("already. Name a folder"));
    assertTrue(backedUp(backup.resolveSibling("x"), keys).contains("another folder for the keys"));
    refused("There is no backup in", backup.resolveSibling("nowhere"));
    refused("cut off", bent("manifest.txt", ""));
    refused("heads/kent.heads is not as manifest.txt says", bent("heads/kent.heads", "x"));
    String about = Files.readString(backup.resolve("backup.json"));
    refused(
        "by a newer release",
        listed("backup.json", about.replaceFirst("\"schema\":[0-9]+", "\"schema\":999")));
    Path fewer = listed("rows/subject.jsonl.gz", "");
    refused("its seal does not hold", fewer);
    assertTrue(restored(fewer, "no-keys").contains("rows of “subject” are missing"));
    assertTrue(
        restored(backup, keys.resolve("nowhere").toString()).contains("no attached file opens"));
    assertThrows(IllegalStateException.class, RestoredDatabaseTest::bringUp, "it was cut off");
  }

  private static void refused(String because, Path folder) throws Exception {
    String said = restored(folder, keys.toString());
    assertTrue(said.startsWith("2 Nothing was restored. "), said);
    assertTrue(said.contains(because), said);
  }

  /** Returns a copy of the backup with one file changed or removed. */
  private static Path bent(String name, String content) throws IOException {
    Path bent = backup.resolveSibling(UUID.randomUUID().toString());
    copy(backup, bent);
    if (content.isEmpty()) {
      Files.delete(bent.resolve(name));
    } else {
      Files.writeString(bent.resolve(name), content);
    }
    return bent;
  }

  /** Returns a tampered backup whose manifest was changed to match. */
  private static Path listed(String name, String content) throws IOException {
    Path bent = bent(name, content);
    Path manifest = bent.resolve("manifest.txt");
    String hash =
        content.isEmpty()
            ? ""
            : HexFormat.of().formatHex(Octets.utf8(content).sha256().array()) + "  " + name + "\n";
    Files.writeString(
        manifest, Files.readString(manifest).replaceFirst("[0-9a-f]{64}  " + name + "\n", hash));
    return bent;
  }
}
