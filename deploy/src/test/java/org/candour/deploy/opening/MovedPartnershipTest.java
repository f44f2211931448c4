package org.candour.deploy.opening;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.files.FileView;
import org.candour.casework.files.SentFile;
import org.candour.casework.files.Where;
import org.candour.casework.record.SignedHeads;
import org.candour.casework.retention.RecordOf;
import org.candour.criteria.Value;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.persistence.RecordCheck;
import org.candour.persistence.whole.PartnershipExport;
import org.candour.persistence.whole.PartnershipImport;
import org.candour.proof.Octets;
import org.candour.proof.SigningKey;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A partnership that moves to another installation")
class MovedPartnershipTest {
  private static final Instant NOW = Instant.parse("2026-12-23T10:00:00Z");
  private static final PartnershipId KENT = new PartnershipId("kent");
  private static final byte[] NOTE = "A note.".getBytes(StandardCharsets.UTF_8);
  private static final Who UNIT = new Who(KENT, new PersonId("hannah"));

  private static OwnDatabase from;
  private static OwnDatabase to;
  private static Path file;
  private static String reference;
  private static Path headsKey;

  @BeforeAll
  static void export() throws Exception {
    from = OwnDatabase.start();
    to = OwnDatabase.start();
    file = from.home().folder().resolve("kent.zip");
    PartnershipOpening opening =
        new PartnershipOpening(from.store(), OwnDatabase.TEXTS, InstantSource.fixed(NOW));
    for (String one : List.of("kent", "dudley")) {
      opening.open(new PartnershipId(one));
    }
    opening.appoint(
        KENT,
        List.of(
            Holder.ofPost(
                UNIT.person(), "Hannah O’Neill 😀", "county-council", "partnership-manager")));
    reference = refer();
    attach();
    from.at(NOW)
        .retention()
        .on(UNIT, new RecordOf.Case(reference), new Command.PlaceHold("A claim."), Terms.now());
    SigningKey key = SigningKey.generate();
    headsKey = Files.writeString(file.resolveSibling("heads.pem"), key.pem());
    new SignedHeads(from.store(), key, from.headsFolder(), InstantSource.fixed(NOW)).seal(KENT);
    assertEquals("0", exported("kent", file, headsKey.toString()));
  }

  @AfterAll
  static void stop() {
    from.close();
    to.close();
  }

  private static void attach() throws IOException {
    Outcome<FileView> attached =
        from.files(NOW)
            .attach(
                UNIT,
                new Where.InCase(reference),
                new SentFile("Björk.txt", new ByteArrayInputStream(NOTE)),
                Terms.now());
    assertInstanceOf(Outcome.Done.class, attached);
  }

  private static byte[] file(OwnDatabase in) throws IOException {
    Where where = new Where.InCase(reference);
    FileView file = in.files(NOW).list(UNIT, where).orElseThrow().files().get(0);
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    in.files(NOW).open(UNIT, where, file.id()).orElseThrow().writeTo(content);
    return content.toByteArray();
  }

  private static String refer() {
    Outcome<CaseView> outcome =
        from.at(NOW)
            .cases()
            .refer(
                UNIT,
                new Command.Refer(
                    "rapid-review",
                    "county-council",
                    Map.of(
                        "panel-notified", new Value.YesNo(true),
                        "child-name", new Value.Text("Ida \"Quill\" \\ Björk")),
                    Map.of(
                        "national-reference", new Value.Text("N-1"),
                        "initial-assessment", new Value.Text("Line one\nline two"))),
                Terms.now());
    if (outcome instanceof Outcome.Done<CaseView> done) {
      return done.now().reference();
    }
    throw new AssertionError(outcome);
  }

  private static String exported(String partnership, Path into, String sealedBy)
      throws IOException {
    DatabaseLogin owner = from.database().owner();
    return PartnershipExport.run(
        owner.url(),
        owner.user(),
        owner.password(),
        partnership,
        into.toString(),
        from.filesKey().toString(),
        sealedBy);
  }

  /** Runs the import and returns its exit status and output. */
  private static String imported(Path whole) throws IOException {
    DatabaseLogin owner = to.database().owner();
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(said, true, StandardCharsets.UTF_8));
    try {
      return PartnershipImport.run(
              owner.url(),
              owner.user(),
              owner.password(),
              whole.toString(),
              to.heads().toString(),
              to.filesKey().toString())
          + " "
          + said.toString(StandardCharsets.UTF_8);
    } finally {
      System.setOut(before);
    }
  }

  private static boolean arrived() {
    return to.store().inTransaction(tx -> tx.partnerships().find(KENT)).isPresent();
  }

  private static void refused(String because, Path whole) throws IOException {
    String said = imported(whole);
    assertTrue(said.startsWith("2 Nothing was imported. "), said);
    assertTrue(said.contains(because), said);
    assertTrue(!arrived());
  }

  @Test
  void opens_as_before_and_its_record_verifies_and_is_not_taken_in_twice() throws Exception {
    everything_that_is_no_export_of_it_is_refused();
    String said = imported(file);
    assertTrue(said.startsWith("0 "), said);
    assertTrue(said.contains("Everything in it is as it was exported"), said);
    CaseView there = from.at(NOW).cases().view(UNIT, reference).orElseThrow();
    CaseView here = to.at(NOW).cases().view(UNIT, reference).orElseThrow();
    assertEquals(there.assessment(), here.assessment());
    assertEquals(there.history(), here.history());
    assertArrayEquals(NOTE, file(from));
    assertArrayEquals(NOTE, file(to));
    assertEquals(1, to.at(NOW).retention().list(UNIT).orElseThrow().held().size());
    assertEquals(
        from.at(NOW).lists().work(UNIT, false, 1).due(),
        to.at(NOW).lists().work(UNIT, false, 1).due());
    DatabaseLogin runtime = to.database().runtime();
    assertEquals(
        "0",
        RecordCheck.run(
            runtime.url(), runtime.user(), runtime.password(), "kent", to.heads().toString()));
    assertEquals(
        Files.readString(from.headsFolder().heads("kent")),
        Files.readString(to.headsFolder().heads("kent")));
    String again = imported(file);
    assertTrue(again.contains("is on this installation already"), again);
  }

  /** Covers the unsigned archives that earlier releases wrote. */
  @Test
  void says_what_could_not_be_checked_where_its_file_has_no_seal() throws Exception {
    Path plain = file.resolveSibling("dudley.zip");
    assertEquals("0", exported("dudley", plain, ""));
    String said = imported(plain);
    assertTrue(said.startsWith("0 "), said);
    assertTrue(said.contains("could not be checked: this file has no seal"), said);
  }

  private static void everything_that_is_no_export_of_it_is_refused() throws IOException {
    String entries = "rows/journal_entry.jsonl";
    refused("is not as its manifest says", bent(entries, text -> text + " ", false));
    refused(
        "Its record is not as it was written",
        bent(entries, text -> text.replaceFirst("panel-notified", "panel-notifieD"), true));
    refused(
        "what differs are names or addresses of people",
        bent("rows/person.jsonl", text -> text.replace("Hannah O’Neill", "Anna O’Neill"), true));
    refused("a file that an export does not have", bent("../../etc/cron.d/x", text -> "x", true));
    refused("“rows/../x.jsonl”", bent("rows/../x.jsonl", text -> "{}", true));
    refused(
        "a row of another partnership: line 2 of “person”",
        bent("rows/person.jsonl", text -> text + text.replace("\"kent\"", "\"dudley\""), true));
    refused(
        "by a newer release",
        bent(
            "partnership.json",
            text -> text.replaceFirst("\"schema\":[0-9]+", "\"schema\":999"),
            true));
    refused(
        "what this release does not know of “person”: [mood]",
        bent("rows/person.jsonl", text -> text.replace("{", "{\"mood\":\"x\","), true));
    refused("rows that this release does not know", bent("rows/moods.jsonl", text -> "", true));
    refused(
        "cannot be read as a zip file. Check that",
        Files.writeString(file.resolveSibling("x.zip"), "x"));
  }

  /** Returns a copy of the archive with one of its files changed. */
  private static Path bent(String name, UnaryOperator<String> change, boolean listed)
      throws IOException {
    Map<String, String> all = new LinkedHashMap<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        all.put(
            entry.getName(),
            new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    all.put(name, change.apply(all.getOrDefault(name, "")));
    if (listed) {
      StringBuilder manifest = new StringBuilder();
      all.remove("manifest.txt");
      all.forEach(
          (one, text) ->
              manifest
                  .append(HexFormat.of().formatHex(Octets.utf8(text).sha256().array()))
                  .append("  ")
                  .append(one)
                  .append('\n'));
      all.put("manifest.txt", manifest.toString());
    }
    Path bent = file.resolveSibling(UUID.randomUUID() + ".zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(bent))) {
      for (Map.Entry<String, String> one : all.entrySet()) {
        zip.putNextEntry(new ZipEntry(one.getKey()));
        zip.write(one.getValue().getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
      }
    }
    return bent;
  }
}
