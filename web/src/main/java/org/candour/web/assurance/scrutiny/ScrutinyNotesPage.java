package org.candour.web.assurance.scrutiny;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.text.CorrectedEntry;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.HistoryPage;
import org.candour.web.common.Link;
import org.candour.web.meetings.ChallengeView;

/**
 * View model of a scrutineer's notes on a case.
 *
 * @param canAddNote whether the user may add a note
 */
public record ScrutinyNotesPage(
    CaseHeader head,
    List<Link> sections,
    String action,
    List<NoteView> notes,
    boolean canAddNote,
    List<Option> kinds) {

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
      String field) {}

  /** The partnership's answer to a challenge. */
  public record AnswerView(String by, String when, String text) {}

  static ScrutinyNotesPage of(CaseView view) {
    return new ScrutinyNotesPage(
        CaseHeader.of(view, "/history"),
        HistoryPage.sections(view, "/scrutiny"),
        CaseHeader.url(view.caller(), view.reference()) + "/scrutiny",
        view.history().stream().flatMap(entry -> note(entry, view)).toList(),
        view.caller().scrutineer(),
        Stream.of(Note.values()).map(kind -> new Option(code(kind), label(kind))).toList());
  }

  static String code(Note note) {
    return note.name().toLowerCase(Locale.ROOT);
  }

  /** Each challenge has its own field for the answer. */
  static String answerField(String sequence) {
    return "text-" + sequence;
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

  private static Stream<NoteView> note(JournalEntry entry, CaseView view) {
    if (!(entry.event() instanceof ScrutinyNoted noted)) {
      return Stream.empty();
    }
    List<AnswerView> answers =
        view.history().stream().flatMap(e -> answer(e, entry.sequence(), view)).toList();
    boolean withdrawn = new CorrectedEntry(entry, view.history()).withdrawn();
    boolean open = noted.note() == Note.CHALLENGE && answers.isEmpty() && !withdrawn;
    String field =
        open && ChallengeView.mayAnswer(view) ? answerField(Long.toString(entry.sequence())) : "";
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
            field));
  }

  private static Stream<AnswerView> answer(JournalEntry entry, long sequence, CaseView view) {
    if (entry.event() instanceof ChallengeAnswered answered && answered.place() == sequence) {
      return Stream.of(
          new AnswerView(
              by(entry, view),
              LondonTime.format(entry.metadata().recorded()),
              text(answered.answers())));
    }
    return Stream.empty();
  }

  private static String by(JournalEntry entry, CaseView view) {

    return PersonNames.nameOf(view.names(), entry.metadata().by().person(), "A former user")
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
