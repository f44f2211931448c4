package org.candour.engine.protections;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.NoteEvent.CaseNoteAdded;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProtectionEvent.Decision;
import org.candour.domain.journal.ProtectionEvent.ProtectionReviewed;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.Verdict;
import org.candour.engine.CaseScenario;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.validation.Journal;

/** Grows journals by random events, from so few words that the texts often repeat each other. */
record GeneratedCase(Random random) {
  private static final Journal REFERRED = CaseScenario.referred().caseFile().journal();

  static final List<String> ADDRESSES =
      List.of(
          "3 Quince Lane, Oakby MK1 2AB",
          "3 Quince Ln",
          "5 Quince Lane, Oakby",
          "The Lodge, Oakby",
          "9 Quillon Mews, Elmby MK9 4CD",
          "With her aunt at the coast");

  static final List<String> SENTENCES =
      List.of(
          "She fears the father.",
          "A neighbour is our source.",
          "Armed.",
          "“No bail”",
          "SHE  FEARS the-father",
          "The family moved in May.",
          "Nobody came to the lodge.",
          "Seen in Quillon.",
          "They walked down Quince Lane in Oakby.",
          "The nurse called twice.");

  /** Returns a referred case that shares no earlier work with any other. */
  static Journal referred() {
    return Journal.of(List.copyOf(REFERRED));
  }

  static Journal plus(Journal journal, JournalEvent event) {
    return plus(journal, event, REFERRED.get(0).metadata().by());
  }

  private static Journal plus(Journal journal, JournalEvent event, Actor by) {
    JournalEntry first = REFERRED.get(0);
    EntryMetadata was = first.metadata();
    var metadata =
        new EntryMetadata(
            was.happened(), was.recorded(), by, was.basis(), was.framework(), was.calendar());
    return journal.plus(
        List.of(
            new JournalEntry(
                first.subject(), journal.size() + 1L, metadata, event, Verdict.plain())));
  }

  static JournalEvent note(String text) {
    return new CaseNoteAdded(Map.of(CaseNoteAdded.TEXT, new Value.Text(text)));
  }

  static JournalEvent sent(String agency, Map<String, Value> answers) {
    return new ProgressEvent.StepDone(
        "review-1", "returns", Optional.of(agency), Optional.of("return"), answers);
  }

  static Value table(Stream<String> cells) {
    return new Value.Rows(
        cells.map(cell -> Map.<String, Value>of("event", new Value.Text(cell))).toList());
  }

  static JournalEvent restricts(String agency, String... questions) {
    return new ReturnEvent.ReturnRestricted(
        "review-1", "returns", agency, Set.of(questions), Set.of());
  }

  /** Records what is protected, as the service does after a command. */
  static Journal recorded(Journal journal) {
    return plus(
        journal,
        new ProtectionsRecorded(
            RestrictedContent.in(journal).quotations(),
            List.of(),
            WarnedAddresses.in(journal, Meanings.UNDECLARED).all()),
        Actor.SERVICE);
  }

  Journal next(Journal journal) {
    String agency = any(List.of("police", "council"));
    String member = "relative-" + random.nextInt(4);
    return switch (random.nextInt(12)) {
      case 0, 1 -> plus(journal, new FamilyEvent.RelativeAdded(member, details()));
      case 2 -> plus(journal, new FamilyEvent.FamilyMemberChanged(member, details()));
      case 3, 4 ->
          plus(
              journal,
              sent(
                  agency,
                  Map.of(
                      "known",
                      new Value.Text(text()),
                      "events",
                      table(Stream.generate(this::text).limit(2)))));
      case 5 -> plus(journal, restricts(agency, any(List.of("known", "events"))));
      case 6 -> plus(journal, note(text()));
      case 7, 8 -> recorded(journal);
      case 9 ->
          plus(
              journal,
              new ProtectionReviewed(
                  ProtectionKey.address(member),
                  Decision.ALLOW,
                  Map.of(
                      ProtectionReviewed.PHRASE,
                      new Value.Text(any(List.of("Quince Lane", "Quillon"))))));
      default -> changed(journal, any(journal));
    };
  }

  /** Withdraws an entry, or corrects or partly erases one of its texts. */
  private Journal changed(Journal journal, JournalEntry entry) {
    List<AnswerText> texts = AnswerText.in(entry);
    if (texts.isEmpty() || entry.event() instanceof Corrected || random.nextInt(4) == 0) {
      return plus(journal, CaseScenario.withdraws(entry.sequence()));
    }
    String field = any(texts).answer().field();
    Value value = entry.event().answers().getOrDefault(field, new Value.NotKnown());
    if (random.nextBoolean()) {
      Value corrected = AnswerText.rewrite(value, old -> text());
      return plus(journal, CaseScenario.corrects(entry.sequence(), field, corrected));
    }
    Value left = AnswerText.rewrite(value, old -> old.replace("father", Value.Erased.MARKER));
    var erased = List.of(new ErasureEvent.Erasure(entry.sequence(), field, "value"));
    return plus(
        plus(journal, new ErasureEvent.ValuesErased(erased, Map.of())),
        CaseScenario.corrects(entry.sequence(), field, left),
        Actor.SERVICE);
  }

  private Map<String, Value> details() {
    Map<String, Value> details = new HashMap<>();
    details.put(FamilyFields.ADDRESS, new Value.Text(any(ADDRESSES)));
    for (String field : List.of(FamilyFields.HOUSEHOLD, FamilyFields.HIDE_ADDRESS)) {
      if (random.nextInt(4) > 0) {
        details.put(field, new Value.YesNo(random.nextBoolean()));
      }
    }
    return details;
  }

  String text() {
    return Stream.generate(() -> random.nextInt(4) == 0 ? any(ADDRESSES) + "." : any(SENTENCES))
        .limit(1L + random.nextInt(3))
        .collect(Collectors.joining(" "));
  }

  private <T> T any(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }
}
