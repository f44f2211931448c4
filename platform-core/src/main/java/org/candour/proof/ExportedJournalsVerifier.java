package org.candour.proof;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies the journals in an export: the case's whole journal, and the entries of each body's
 * journal that its decisions are based on, each by its inclusion path.
 */
record ExportedJournalsVerifier(ExportVerifier export, SignedTreeHead signed) {

  void check() {
    String subject = export.about().text("subject");
    JournalIdentity journal =
        new JournalIdentity(
            subject,
            JournalIdentity.CASE,
            Optional.of(export.about().text("reference")).filter(r -> !r.isEmpty()),
            Optional.empty());
    List<ExportedRows.Line> lines = export.rows().journals().getOrDefault(subject, List.of());
    checkCaseJournal(journal, lines);
    export
        .rows()
        .journals()
        .forEach(
            (id, entries) -> {
              if (!id.equals(subject)) {
                checkBodyEntries(
                    new JournalIdentity(id, "body", Optional.empty(), Optional.empty()), entries);
              }
            });
    checkVersions(lines);
    lines.forEach(line -> checkSitting(journal, line.row()));
    checkDecision(journal, lines);
  }

  /**
   * Verifies the case's journal. Every sequence number must be present, even if its content is
   * withheld.
   */
  private void checkCaseJournal(JournalIdentity journal, List<ExportedRows.Line> lines) {
    Optional<MerkleLeaf> leaf = export.leaf("journal " + journal.id());
    if (leaf.isEmpty()) {
      export.addViolation(
          IntegrityViolation.Kind.HEAD,
          journal.displayName(),
          "the file does not say what was signed of it.");
      return;
    }
    List<StampedLeaf> leaves =
        List.of(new StampedLeaf(signed.head().counter(), signed.head().made(), leaf.get()));
    JournalVerifier check = new JournalVerifier(signed.head().partnership(), journal, leaves);
    for (ExportedRows.Line line : lines) {
      check.checkEntry(line.row(), values(line.row()));
    }
    List<IntegrityViolation> violations = check.finish();
    List<AuditEntryRow> rows = lines.stream().map(ExportedRows.Line::row).toList();
    MovedEntryDetector moved = new MovedEntryDetector(signed.head().partnership(), journal, rows);
    violations.forEach(f -> export.addViolation(moved.explain(f).orElse(f)));
    if (violations.isEmpty()) {
      reportJournal(journal, check, rows);
    }
  }

  private void reportJournal(
      JournalIdentity journal, JournalVerifier check, List<AuditEntryRow> rows) {
    export.found(
        journal.displayName()
            + ": the chain of "
            + VerificationText.count(check.entries(), "entry")
            + " is unbroken and ends as signed; "
            + VerificationText.count(check.values(), "personal value")
            + " fit"
            + VerificationText.choose(check.values(), "s", "")
            + " what was committed to, "
            + VerificationText.count(check.erased(), "value")
            + " erased with a record of who and why.");
    long withheld = rows.stream().filter(r -> r.content().isEmpty()).count();
    if (withheld > 0) {
      export.addNote(
          VerificationText.count(withheld, "entry")
              + VerificationText.choose(withheld, " is", " are")
              + " given by hash only: the exporting user was not allowed to see "
              + VerificationText.choose(withheld, "it", "them")
              + ", or the decision does not depend on "
              + VerificationText.choose(withheld, "it", "them")
              + ".");
    }
    if (check.unsigned() > 0) {
      export.addNote(
          VerificationText.count(check.unsigned(), "entry")
              + " at the end came after the signed head and "
              + VerificationText.choose(check.unsigned(), "is", "are")
              + " not covered by it.");
    }
  }

  private List<AuditValueRow> values(AuditEntryRow row) {
    return export.rows().values().stream()
        .filter(v -> v.subject().equals(row.subject()) && v.sequence() == row.sequence())
        .toList();
  }

  /** Verifies individual entries of a body's journal by their inclusion paths. */
  private void checkBodyEntries(JournalIdentity journal, List<ExportedRows.Line> lines) {
    Optional<MerkleLeaf> leaf = export.leaf("journal " + journal.id());
    int before = faults();
    for (ExportedRows.Line line : lines) {
      AuditEntryRow row = line.row();
      if (!row.hashMatches(signed.head().partnership(), row.sequence())) {
        export.addViolation(
            journal.violation(
                IntegrityViolation.Kind.CHANGED, row.sequence(), "its content was changed."));
      }
      boolean signedToo =
          leaf.isPresent()
              && line.path().isPresent()
              && Merkle.verifyInclusion(
                  Merkle.leaf(row.hash()),
                  row.sequence() - 1,
                  leaf.get().sequence(),
                  line.path().get(),
                  leaf.get().entries());
      if (!signedToo) {
        export.addViolation(
            journal.violation(
                IntegrityViolation.Kind.REWRITTEN,
                row.sequence(),
                "its path does not lead to what was signed of the journal."));
      }
    }
    if (faults() == before) {
      export.found(
          VerificationText.count(lines.size(), "entry")
              + " of a body's journal, on which decisions depend, "
              + VerificationText.choose(lines.size(), "is", "are")
              + " as signed.");
    }
  }

  private int faults() {
    return export.violationCount();
  }

  /**
   * Checks that the export includes the framework and calendar that each entry was validated
   * against.
   */
  private void checkVersions(List<ExportedRows.Line> lines) {
    Set<String> missing = new HashSet<>();
    for (ExportedRows.Line line : lines) {
      line.row()
          .content()
          .flatMap(ExportedJournalsVerifier::read)
          .ifPresent(
              parsedEntry -> {
                addIfMissing(
                    missing, ExportArchive.FRAMEWORKS, parsedEntry.stamp().text("framework"));
                addIfMissing(
                    missing, ExportArchive.CALENDARS, parsedEntry.stamp().text("calendar"));
              });
    }
    missing.stream()
        .sorted()
        .forEach(
            name ->
                export.addViolation(
                    IntegrityViolation.Kind.TEXT,
                    "The file " + name,
                    "it is missing, and an entry was validated against it."));
  }

  private void addIfMissing(Set<String> missing, String folder, String version) {
    if (!export.hasText(folder, version)) {
      missing.add(folder + version);
    }
  }

  private static Optional<ParsedEntry> read(ByteString content) {
    try {
      return Optional.of(ParsedEntry.of(content));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // already reported by the chain check
    }
  }

  /** Checks an entry's snapshot of a meeting against the body's journal. */
  private void checkSitting(JournalIdentity journal, AuditEntryRow row) {
    Optional<MinimalJsonParser.Node> copy =
        row.content().flatMap(ExportedJournalsVerifier::read).flatMap(ParsedEntry::sitting);
    if (copy.isEmpty()) {
      return;
    }
    MinimalJsonParser.Node sitting = copy.get();
    Optional<AuditEntryRow> bodyEntry =
        bodyRows().stream()
            .filter(r -> Long.toString(r.sequence()).equals(sitting.text("place")))
            .filter(r -> r.hash().hex().equals(sitting.text("hash")))
            .findFirst();
    if (bodyEntry.isEmpty()) {
      export.addViolation(
          journal.violation(
              IntegrityViolation.Kind.MISSING,
              row.sequence(),
              "it depends on a meeting at entry "
                  + sitting.text("place")
                  + " of the body's journal, which is not in the file as it was copied."));
      return;
    }
    List<String> withoutArrival = new ArrayList<>();
    Set<String> arrived = arrived(sitting.text("meeting"), bodyEntry.get());
    sitting
        .field("present")
        .items()
        .forEach(
            node -> {
              if (!arrived.contains(node.text("person"))) {
                withoutArrival.add(node.text("shownAs"));
              }
            });
    if (withoutArrival.isEmpty()) {
      export.found(
          journal.entryName(row.sequence())
              + ": the attendance it depends on ("
              + VerificationText.count(sitting.field("present").items().size(), "seat")
              + ", "
              + VerificationText.count(sitting.field("votes").items().size(), "vote")
              + ") matches the arrivals recorded in the body's journal.");
    } else {
      export.addViolation(
          journal.violation(
              IntegrityViolation.Kind.MISSING,
              row.sequence(),
              "it counts as present, and no arrival is in the body's journal: "
                  + String.join("; ", withoutArrival)
                  + "."));
    }
  }

  private List<AuditEntryRow> bodyRows() {
    String subject = export.about().text("subject");
    return export.rows().journals().entrySet().stream()
        .filter(e -> !e.getKey().equals(subject))
        .flatMap(e -> e.getValue().stream())
        .map(ExportedRows.Line::row)
        .toList();
  }

  private Set<String> arrived(String meeting, AuditEntryRow last) {
    Set<String> arrived = new HashSet<>();
    for (AuditEntryRow row : bodyRows()) {
      if (row.subject().equals(last.subject()) && row.sequence() <= last.sequence()) {
        row.content()
            .flatMap(ExportedJournalsVerifier::read)
            .map(ParsedEntry::event)
            .filter(event -> event.text("kind").equals("arrived"))
            .filter(event -> event.text("meeting").equals(meeting))
            .ifPresent(event -> arrived.add(event.text("person")));
      }
    }
    return arrived;
  }

  /** Checks that the proof of a decision contains that decision. */
  private void checkDecision(JournalIdentity journal, List<ExportedRows.Line> lines) {
    String place = export.about().text("decision");
    if (place.isEmpty()) {
      return;
    }
    Map<String, String> decides =
        Map.of("decision-made", "a decision", "disagreement-settled", "a disagreement settled");
    Optional<ParsedEntry> parsedEntry =
        lines.stream()
            .filter(l -> Long.toString(l.row().sequence()).equals(place))
            .flatMap(l -> l.row().content().stream())
            .findFirst()
            .flatMap(ExportedJournalsVerifier::read)
            .filter(s -> decides.containsKey(s.kind()));
    if (parsedEntry.isEmpty()) {
      export.addViolation(
          IntegrityViolation.Kind.MISSING,
          journal.entryName(Long.parseLong(place)),
          "it is no decision.");
    } else {
      export.found(
          "Entry "
              + place
              + " is "
              + decides.get(parsedEntry.get().kind())
              + ": step “"
              + parsedEntry.get().event().text("step")
              + "”, option “"
              + parsedEntry.get().event().text("option")
              + "”; "
              + VerificationText.count(
                  parsedEntry.get().root().field("verdict").field("criteria").fields().size(),
                  "rule")
              + " tried with their answers, "
              + VerificationText.count(
                  parsedEntry.get().root().field("verdict").field("marks").items().size(), "mark")
              + ".");
    }
  }
}
