package org.candour.web.assurance.scrutiny;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.domain.time.LondonTime;
import org.candour.engine.text.CorrectedEntry;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;
import org.candour.web.meetings.ChallengeView;

/**
 * View model of a scrutineer's notes on a case.
 *
 * @param canAddNote whether the user may add a note
 */
public record ScrutinyNotesPage(
    CaseHeader head,
    String action,
    List<NoteView> notes,
    boolean canAddNote,
    List<Pick> kinds,
    String kindError,
    String text,
    String textError,
    String key,
    ErrorSummary errors) {

  /**
   * One note.
   *
   * @param field the name of its answer field; empty if the user may not answer it
   */
  public record NoteView(
      long sequence,
      String kind,
      String colour,
      String by,
      String when,
      String text,
      List<AnswerView> answers,
      boolean open,
      String field,
      String draft,
      String error) {}

  /** The partnership's answer to a challenge. */
  public record AnswerView(String by, String when, String text) {}

  static ScrutinyNotesPage of(
      CaseView view, Caller caller, FormData formData, List<FieldError> errors) {
    return new ScrutinyNotesPage(
        CaseHeader.of(view, "/scrutiny"),
        CaseHeader.url(caller, view.reference()) + "/scrutiny",
        view.history().stream().flatMap(e -> note(e, view, formData, errors)).toList(),
        caller.scrutineer(),
        Stream.of(Note.values())
            .map(
                n ->
                    new Pick(
                        ScrutinyNoteForm.code(n),
                        label(n),
                        formData.is(ScrutinyNoteForm.NOTE, ScrutinyNoteForm.code(n))))
            .toList(),
        FieldError.messageFor(ScrutinyNoteForm.NOTE, errors),
        formData.text(ScrutinyNoteForm.textField("")),
        FieldError.messageFor(ScrutinyNoteForm.textField(""), errors),
        CommandOptionFields.of(formData, false, "", errors).key(),
        ErrorSummary.of(errors));
  }

  private static String label(Note note) {
    return switch (note) {
      case OBSERVATION -> "Observation";
      case CHALLENGE -> "Challenge";
      case FINDING -> "Finding";
    };
  }

  private static String colour(Note note) {
    return switch (note) {
      case OBSERVATION -> "grey";
      case CHALLENGE -> "orange";
      case FINDING -> "purple";
    };
  }

  private static Stream<NoteView> note(
      JournalEntry entry, CaseView view, FormData formData, List<FieldError> errors) {
    if (!(entry.event() instanceof ScrutinyNoted noted)) {
      return Stream.empty();
    }
    List<AnswerView> answers =
        view.history().stream().flatMap(e -> answer(e, entry.sequence(), view)).toList();
    boolean withdrawn = new CorrectedEntry(entry, view.history()).withdrawn();
    boolean open = noted.note() == Note.CHALLENGE && answers.isEmpty() && !withdrawn;
    String field =
        open && ChallengeView.mayAnswer(view)
            ? ScrutinyNoteForm.textField(Long.toString(entry.sequence()))
            : "";
    return Stream.of(
        new NoteView(
            entry.sequence(),
            label(noted.note()) + (withdrawn ? ", withdrawn" : ""),
            withdrawn ? "grey" : colour(noted.note()),
            by(entry, view),
            LondonTime.format(entry.metadata().recorded()),
            text(noted.answers()),
            answers,
            open,
            field,
            field.isEmpty() ? "" : formData.text(field),
            field.isEmpty() ? "" : FieldError.messageFor(field, errors)));
  }

  private static Stream<AnswerView> answer(JournalEntry entry, long sequence, CaseView view) {
    return Optional.of(entry.event())
        .filter(ChallengeAnswered.class::isInstance)
        .map(ChallengeAnswered.class::cast)
        .filter(challengeAnswered -> challengeAnswered.place() == sequence)
        .map(
            challengeAnswered ->
                new AnswerView(
                    by(entry, view),
                    LondonTime.format(entry.metadata().recorded()),
                    text(challengeAnswered.answers())))
        .stream();
  }

  private static String by(JournalEntry entry, CaseView view) {
    String person = entry.metadata().by().person().value();
    return view.names().getOrDefault(person, "A former user")
        + ", "
        + entry.metadata().by().capacity();
  }

  private static String text(Map<String, Value> answers) {
    Value value = answers.get(ScrutinyNoted.TEXT);
    return value != null && value.open() instanceof Value.Text text
        ? text.text()
        : "This text has been erased.";
  }
}
