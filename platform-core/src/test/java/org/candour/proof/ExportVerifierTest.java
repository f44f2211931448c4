package org.candour.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.candour.engine.RecordCopy;
import org.candour.proof.ExportBuilder.EntryWithPath;
import org.candour.proof.ExportBuilder.LeafWithPath;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Verification of an exported case")
class ExportVerifierTest {
  private static final String CASE = "case-1";
  private static final String BODY = "zbody";

  private final InMemoryAuditTrail shire = new InMemoryAuditTrail();

  @BeforeEach
  void a_case_that_a_meeting_decided() {
    shire.journals.put(
        BODY, new JournalIdentity(BODY, "body", Optional.empty(), Optional.of("panel")));
    shire.append(BODY, "{\"kind\":\"meeting-called\",\"meeting\":\"m1\"}");
    shire.append(BODY, "{\"kind\":\"arrived\",\"meeting\":\"m1\",\"person\":\"ann\"}");
    shire.append(BODY, "{\"kind\":\"item-concluded\",\"meeting\":\"m1\",\"item\":\"another\"}");
    shire.open(1);
    shire.open(2);
    shire.append(
        CASE,
        "{\"kind\":\"decision-made\",\"step\":\"decide\",\"option\":\"review\",\"sitting\":{"
            + "\"body\":\"panel\",\"meeting\":\"m1\",\"item\":\"i1\",\"place\":3,\"hash\":\""
            + shire.rows.get(BODY).get(2).hash().hex()
            + "\",\"present\":[{\"person\":\"ann\",\"shownAs\":\"Police\"}],\"votes\":[]}}");
    shire.append(BODY, "{\"kind\":\"item-concluded\",\"meeting\":\"m1\",\"item\":\"i1\"}");
    shire.sign();
  }

  private Map<String, ByteString> files() {
    return ExportArchive.read(zip(Set.of(), Optional.of(4L))).files();
  }

  /**
   * Builds the export as the service does, withholding the case entries with these sequence
   * numbers.
   */
  private byte[] zip(Set<Long> withheld, Optional<Long> decision) {
    PartnershipMerkleTree tree = shire.tree();
    List<EntryWithPath> entries = new ArrayList<>();
    for (AuditEntryRow row : shire.rows.get(CASE)) {
      entries.add(
          new EntryWithPath(
              withheld.contains(row.sequence()) ? hashOnly(row) : row, Optional.empty()));
    }
    List<ByteString> hashes =
        shire.rows.get(BODY).stream().map(r -> Merkle.leaf(r.hash())).toList();
    for (int i : new int[] {0, 1, 2, 3}) {
      AuditEntryRow row = shire.rows.get(BODY).get(i);
      entries.add(
          new EntryWithPath(i == 2 ? hashOnly(row) : row, Optional.of(Merkle.path(hashes, i))));
    }
    List<AuditValueRow> values =
        shire.values.get(CASE).stream().filter(v -> !withheld.contains(v.sequence())).toList();
    List<LeafWithPath> leaves = new ArrayList<>();
    for (String key : List.of("journal " + CASE, "journal " + BODY, "framework 1", "calendar 1")) {
      int at = tree.index(key);
      leaves.add(new LeafWithPath(tree.leaves().get(at), at, tree.path(at)));
    }
    return ExportBuilder.start(
            InMemoryAuditTrail.NAME, CASE, "NS-2026-0001", decision, InMemoryAuditTrail.BEGAN)
        .addJournals(entries, values)
        .addText(MerkleLeaf.Kind.FRAMEWORK, 1, ByteString.utf8("name: Northshire"))
        .addText(MerkleLeaf.Kind.CALENDAR, 1, ByteString.utf8(""))
        .addSignedHead(shire.heads.get(0), leaves, shire.keys)
        .put("summary.txt", "A case.")
        .zip(shire.key);
  }

  private static AuditEntryRow hashOnly(AuditEntryRow row) {
    return RecordCopy.with(row, Map.of("content", Optional.empty(), "columns", Map.of()));
  }

  private VerificationReport check(byte[] zip) {
    return ExportVerifier.of(zip, shire.copy());
  }

  @Test
  void passes_an_intact_export_and_lists_what_it_checked() {
    VerificationReport checked = check(zip(Set.of(), Optional.of(4L)));
    assertEquals(List.of(), checked.faults());
    assertEquals("The decision in entry 4 of case NS-2026-0001", checked.of());
    String found = String.join("\n", checked.found());
    for (String message :
        List.of(
            "Every file is as it was exported",
            "Signed head 1 of 14 January 2026, 09:20:00 is signed by key ",
            "It is the same as in your copy of the heads.",
            "4 Merkle paths lead to the root",
            "calendar version 1, framework version 1",
            "the chain of 4 entries is unbroken and ends as signed",
            "4 entries of a body's journal",
            "entry 4: the attendance it depends on (1 seat, 0 votes) matches the arrivals",
            "Entry 4 is a decision: step “decide”, option “review”")) {
      assertTrue(found.contains(message), message + " in\n" + found);
    }
    assertEquals(List.of(), checked.notes());
  }

  @Test
  void reports_the_key_as_unverified_if_the_reader_supplies_none() {
    VerificationReport checked =
        ExportVerifier.of(zip(Set.of(), Optional.empty()), ExternalHeadStore.none());
    assertTrue(checked.isIntact());
    assertTrue(checked.notes().get(0).startsWith("The key is the one in the file."));
  }

  @Test
  void passes_and_reports_an_entry_given_only_by_its_hash() {
    VerificationReport checked = check(zip(Set.of(3L), Optional.empty()));
    assertEquals(List.of(), checked.faults());
    assertTrue(checked.notes().get(0).startsWith("1 entry is given by hash only"));
  }

  @Test
  void detects_an_export_signed_with_a_different_key() {
    InMemoryAuditTrail other = new InMemoryAuditTrail();
    VerificationReport checked =
        ExportVerifier.of(
            zip(Set.of(), Optional.empty()),
            ExternalHeadStore.of(List.of(), Optional.of(List.of(other.key.publicKey()))));
    assertEquals(IntegrityViolation.Kind.SIGNATURE, checked.faults().get(0).kind());
  }

  @Test
  void detects_a_tree_head_that_differs_from_the_readers() {
    ExternalHeadStore copy = shire.copy();
    shire.clearHeads();
    shire.facts(CASE, "Jo", 5);
    shire.sign();
    VerificationReport checked = ExportVerifier.of(zip(Set.of(), Optional.empty()), copy);
    assertEquals(
        "The signed head: it differs from the copy outside the database.",
        checked.faults().get(0).line());
  }

  @Nested
  class Detects_tampering {
    /**
     * Alters a file and re-signs the export with the service's key, so that only the tree head can
     * reveal the change.
     */
    private VerificationReport tampered(String name, UnaryOperator<String> bend) {
      Map<String, ByteString> files = new LinkedHashMap<>(files());
      files.put(name, ByteString.utf8(bend.apply(files.get(name).utf8())));
      files.remove(ExportArchive.MANIFEST);
      files.remove(ExportArchive.SIGNATURE);
      return check(ExportArchive.zip(files, shire.key));
    }

    private VerificationReport withJournal(Consumer<List<String>> change) {
      return tampered(
          ExportArchive.JOURNAL,
          text -> {
            List<String> lines = new ArrayList<>(text.lines().toList());
            change.accept(lines);
            return String.join("\n", lines) + "\n";
          });
    }

    private void assertDetects(
        IntegrityViolation.Kind kind, String line, VerificationReport checked) {
      assertTrue(!checked.isIntact(), "nothing was found");
      assertEquals(
          kind + " " + line, checked.faults().get(0).kind() + " " + checked.faults().get(0).line());
    }

    @Test
    void after_it_was_exported() {
      for (String name : files().keySet()) {
        Map<String, ByteString> files = new LinkedHashMap<>(files());
        files.put(name, ByteString.utf8("x" + files.get(name).utf8()));
        assertTrue(!check(ExportArchive.zip(files)).isIntact(), name);
        files.remove(name);
        assertTrue(!check(ExportArchive.zip(files)).isIntact(), name + " taken out");
      }
      Map<String, ByteString> files = new LinkedHashMap<>(files());
      files.put("more.txt", ByteString.utf8("more"));
      assertDetects(
          IntegrityViolation.Kind.FILE,
          "The file more.txt: it was added after the export.",
          check(ExportArchive.zip(files)));
    }

    @Test
    void in_the_bytes_of_an_entry() {
      assertDetects(
          IntegrityViolation.Kind.CHANGED,
          "Case NS-2026-0001, entry 2: its content was changed.",
          withJournal(
              lines ->
                  lines.set(1, lines.get(1).replace("\"content\":\"eyJ", "\"content\":\"eyI"))));
    }

    @Test
    void in_the_order_of_entries() {
      assertDetects(
          IntegrityViolation.Kind.MISSING,
          "Case NS-2026-0001, entry 2: is missing; the next one present is entry 3.",
          withJournal(lines -> lines.remove(1)));
    }

    @Test
    void at_the_end() {
      assertDetects(
          IntegrityViolation.Kind.CUT,
          "Case NS-2026-0001, entry 4: the journal ends at entry 3, and signed head 1 of 14 January"
              + " 2026, 09:20:00 covers 4: the last 1 entry was cut off.",
          withJournal(lines -> lines.remove(3)));
    }

    @Test
    void in_a_personal_value() {
      assertDetects(
          IntegrityViolation.Kind.VALUE_CHANGED,
          "Case NS-2026-0001, entry 2: a personal value stored with it does not"
              + " match its hash.",
          tampered(ExportArchive.VALUES, t -> t.replaceFirst("\"salt\":\"MD", "\"salt\":\"MT")));
      assertDetects(
          IntegrityViolation.Kind.VALUE_MISSING,
          "Case NS-2026-0001, entry 2: a personal value that it commits to is"
              + " missing, and no erasure is recorded.",
          tampered(ExportArchive.VALUES, t -> t.substring(t.indexOf('\n') + 1)));
    }

    @Test
    void in_the_path_of_a_body_s_entry() {
      assertDetects(
          IntegrityViolation.Kind.REWRITTEN,
          "The journal of the body zbody, entry 2: its path does not lead to what was signed of the"
              + " journal.",
          withJournal(
              lines ->
                  lines.set(5, lines.get(5).replaceFirst("\"path\":\\[\"..", "\"path\":[\"a5"))));
    }

    @Test
    void in_the_meeting_behind_the_decision() {
      assertDetects(
          IntegrityViolation.Kind.MISSING,
          "Case NS-2026-0001, entry 4: it counts as present, and no arrival is in the body's"
              + " journal: Police.",
          withJournal(lines -> lines.remove(5)));
    }

    @Test
    void in_a_framework() {
      assertDetects(
          IntegrityViolation.Kind.TEXT,
          "The file frameworks/1: it is not the text that was signed.",
          tampered("frameworks/1", t -> "name: Southshire"));
    }

    @Test
    void in_a_leaf() {
      assertDetects(
          IntegrityViolation.Kind.HEAD,
          "The leaf “journal case-1”: its path does not lead to the root that was signed.",
          tampered(
              ExportArchive.LEAVES, t -> t.replaceFirst("journal case-1 4", "journal case-1 3")));
    }

    @Test
    void in_the_head() {
      assertDetects(
          IntegrityViolation.Kind.SIGNATURE,
          "The signed head: its signature is not valid for any key included in the file.",
          tampered(ExportArchive.HEAD, t -> t.replaceFirst("counter 1", "counter 2")));
    }

    @Test
    void where_the_named_entry_is_not_a_decision() {
      assertDetects(
          IntegrityViolation.Kind.MISSING,
          "Case NS-2026-0001, entry 3: it is no decision.",
          tampered(ExportArchive.ABOUT, t -> t.replaceFirst("\"decision\":4", "\"decision\":3")));
    }
  }

  @Nested
  class From_the_command_line {
    @TempDir Path folder;

    private String run(int expected, String... arguments) {
      ByteArrayOutputStream output = new ByteArrayOutputStream();
      int ended =
          Verify.run(List.of(arguments), new PrintStream(output, true, StandardCharsets.UTF_8));
      assertEquals(expected, ended, output.toString(StandardCharsets.UTF_8));
      return output.toString(StandardCharsets.UTF_8);
    }

    @Test
    void trusts_only_the_keys_in_the_json_that_the_service_publishes() throws IOException {
      String export =
          Files.write(folder.resolve("case.zip"), zip(Set.of(), Optional.of(4L))).toString();
      VerificationKey own = shire.key.publicKey();
      VerificationKey other = SigningKey.generate().publicKey();

      run(Verify.HOLDS, export, "--keys", published(own.id(), own));
      run(Verify.FAULT, export, "--keys", published(other.id(), other));
      run(Verify.UNCHECKED, export, "--keys", published(own.id(), other));
      Path problem = Files.writeString(folder.resolve("problem.json"), "{\"status\": 404}");
      assertTrue(
          run(Verify.UNCHECKED, export, "--keys", problem.toString()).contains("/api/record/keys"));
    }

    private String published(String id, VerificationKey key) throws IOException {
      String json =
          """
          {"signsNow": "%s", "keys": [{"id": "%s", "algorithm": "Ed25519", "encoded": "%s"}]}
          """
              .formatted(id, id, Base64.getEncoder().encodeToString(key.encoded().array()));
      return Files.writeString(folder.resolve("keys.json"), json).toString();
    }

    @Test
    void exits_with_0_1_or_2() throws IOException {
      Path good = Files.write(folder.resolve("good.zip"), zip(Set.of(), Optional.of(4L)));
      Path keys = Files.writeString(folder.resolve("keys"), shire.key.publicKey().line());
      Path others =
          Files.writeString(folder.resolve("others"), SigningKey.generate().publicKey().line());
      Path bad = Files.writeString(folder.resolve("bad.zip"), "no zip");
      assertTrue(
          run(Verify.HOLDS, good.toString(), "--keys", keys.toString()).contains(": intact."));
      assertTrue(
          run(Verify.FAULT, good.toString(), "--keys", others.toString())
              .contains("First violation: The list of files: it is signed by key"));
      assertTrue(run(Verify.FAULT, bad.toString()).contains("NOT INTACT"));
      run(Verify.UNCHECKED);
      run(Verify.UNCHECKED, good.toString(), "--keys");
      run(Verify.UNCHECKED, folder.resolve("nowhere.zip").toString());
      run(Verify.UNCHECKED, good.toString(), "--heads", bad.toString());
    }
  }
}
