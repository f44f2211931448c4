package org.candour.engine.protections;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.time.AtInstant;
import org.candour.engine.validation.Journal;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("An edit of text that was shown with words withheld")
class MaskedEditTest {
  private static final String FEARS = "Ms Oke said that she fears the father";
  private static final String SOURCE = "A neighbour is our source, they say";
  private static final String STORED = "We met twice. %s. Nobody came. %s. The case closed.";
  private static final RestrictedWords WORDS =
      RestrictedWords.union(
          Stream.of(
              RestrictedWords.of("She fears the father. A neighbour is our source.", List.of()),
              RestrictedWords.ofAddress("3 Quince Lane, Oakby")));

  private static Optional<String> saved(String typed, String stored) {
    return new MaskedEdit(WORDS, WORDS)
        .restore(List.of(typed.replace("*", RestrictedWords.MARKER)), List.of(stored))
        .map(texts -> texts.get(0).whole());
  }

  private static Optional<String> saved(String typed) {
    return saved(typed, STORED.formatted(FEARS, SOURCE));
  }

  @Test
  void keeps_the_words_behind_markers_that_stay_or_move() {
    assertThat(saved("First. *. Second. *."))
        .contains("First. " + FEARS + ". Second. " + SOURCE + ".");
    assertThat(saved("*. The case closed. We met twice. *."))
        .contains(SOURCE + ". The case closed. We met twice. " + FEARS + ".");
  }

  @Test
  void drops_the_words_behind_a_deleted_marker() {
    assertThat(saved("*. The case closed.")).contains(SOURCE + ". The case closed.");
    assertThat(saved("All new.")).contains("All new.");
  }

  @Test
  void keeps_a_marker_that_stands_for_nothing_here() {
    assertThat(saved("See *.", "Plain.")).contains("See " + RestrictedWords.MARKER + ".");
  }

  @Test
  void is_refused_if_it_is_unclear_which_marker_stayed() {
    assertThat(saved("All new. *.")).isEmpty();
  }

  @Test
  void is_refused_if_it_would_uncover_the_words() {
    assertThat(saved("We met twice. *x. Nobody came.")).isEmpty();
    assertThat(saved("* is the nearest town.", "At 3 Quince Lane, and Oakby is the nearest town."))
        .isEmpty();
  }

  static Stream<Function<String, JournalEvent>> forms() {
    Map<String, Value> none = Map.of();
    LocalDate day = LocalDate.of(2026, 6, 1);
    DelayKind cause = DelayKind.CRIMINAL_PROCEEDINGS;
    return Stream.of(
        id -> new ActionPlanEvent.ImpactCheckBooked(id, day, none),
        id -> new ContactEvent.ContactDetailsRecorded(id, none),
        id -> new DelayEvent.DelayReviewed(id, cause, day, day, none),
        id -> new LearningEvent.FindingRecorded("review-1", id, none),
        id -> new ScrutinyAuditEvent.WorksheetSaved(id, none),
        id ->
            new PublicationEvent.ReleasePrepared(
                id, "publish", Optional.empty(), List.of(), List.of(), none),
        id ->
            new ProgressEvent.StepDone(
                "review-1",
                "returns",
                Optional.of(id),
                Optional.empty(),
                none,
                Optional.empty(),
                Optional.empty()));
  }

  @ParameterizedTest
  @MethodSource("forms")
  void takes_the_words_from_the_same_item_and_no_other(Function<String, JournalEvent> form) {
    JournalEvent stored = saying(form.apply("first"), FEARS + ".");
    Instant at = Instant.EPOCH;
    var metadata = new EntryMetadata(new AtInstant(at), at, Actor.SERVICE, EntryBasis.ACT, 1, 1);
    Journal journal =
        Journal.of(
            List.of(
                new JournalEntry(
                    JournalSubject.ofCase("case"), 1, metadata, stored, Verdict.plain())));
    String marker = RestrictedWords.MARKER + ".";
    Function<String, String> saved =
        id ->
            new MaskedEdit(WORDS, WORDS)
                .restore(saying(form.apply(id), marker), journal)
                .orElseThrow()
                .event()
                .textOf("text");

    assertThat(saved.apply("first")).isEqualTo(FEARS + ".");
    assertThat(saved.apply("second")).isEqualTo(marker);
  }

  private static JournalEvent saying(JournalEvent event, String text) {
    return event.withAnswers(Map.of("text", new Value.Text(text)));
  }
}
