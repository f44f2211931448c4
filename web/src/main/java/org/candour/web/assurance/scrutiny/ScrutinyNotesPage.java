package org.candour.web.assurance.scrutiny;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ChallengeSubject;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.challenges.ChallengeSubjects;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.text.CorrectedEntry;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.HistoryPage;
import org.candour.web.common.Link;

/**
 * View model of a scrutineer's notes on a case.
 *
 * @param canAddNote whether the user may add a note
 * @param panelReviews the reviews in which the user may record that the national Panel disagrees
 */
public record ScrutinyNotesPage(
    CaseHeader head,
    List<Link> sections,
    String action,
    List<NoteView> notes,
    boolean canAddNote,
    List<Option> kinds,
    List<Option> subjects,
    List<Option> panelReviews) {

  /** An observation, a finding or a challenge that was withdrawn. */
  public record NoteView(
      long sequence, String kind, String colour, String by, String when, String text) {}

  static ScrutinyNotesPage of(CaseView view) {
    return new ScrutinyNotesPage(
        CaseHeader.of(view, "/history"),
        HistoryPage.sections(view, "/scrutiny"),
        CaseHeader.url(view) + "/scrutiny",
        view.history().stream().flatMap(entry -> note(entry, view)).toList(),
        view.caller().scrutineer(),
        Stream.of(Note.values()).map(kind -> new Option(code(kind), label(kind))).toList(),
        subjects(view.assessment()),
        view.openToPanelDisagreement().stream()
            .map(review -> new Option(review.review(), ReviewName.of(review)))
            .toList());
  }

  static String code(Note note) {
    return note.name().toLowerCase(Locale.ROOT);
  }

  static String subjectCode(ChallengeSubject subject) {
    return subject.review() + ":" + subject.step().orElse("") + ":" + subject.section().orElse("");
  }

  private static List<Option> subjects(Assessment assessment) {
    List<Option> options = new ArrayList<>();
    new ChallengeSubjects(assessment)
        .all()
        .forEach(
            (subject, name) -> {
              String review = ReviewName.of(assessment.review(subject.review()).orElseThrow());
              options.add(
                  new Option(
                      subjectCode(subject),
                      assessment.reviews().size() > 1 ? name + " (" + review + ")" : name));
            });
    return options;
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
    boolean withdrawn = new CorrectedEntry(entry, view.history()).withdrawn();
    if (noted.note() == Note.CHALLENGE && !withdrawn) {
      return Stream.empty();
    }
    return Stream.of(
        new NoteView(
            entry.sequence(),
            label(noted.note()) + (withdrawn ? ", withdrawn" : ""),
            withdrawn ? "grey" : colour(noted.note()),
            by(entry, view),
            LondonTime.format(entry.metadata().recorded()),
            text(noted.answers())));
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
