package org.candour.web.cases.steps;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.text.FormattedEntry;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;

/**
 * View model of a meeting record, for its attendees to check.
 *
 * @param what the decision
 * @param by who recorded it
 * @param waits whether it takes effect only once confirmed
 * @param people the recorded attendees and their votes
 */
public record RecordConfirmationPage(
    String caseTitle,
    String action,
    String back,
    String what,
    List<String> sentences,
    String when,
    String by,
    boolean waits,
    List<String> concerns,
    boolean asked,
    List<Present> people,
    List<Pick> answers,
    String answerError,
    String text,
    String textError,
    String key,
    ErrorSummary errors) {
  /** A recorded attendee. */
  public record Present(String name, String as, String vote) {}

  static Optional<RecordConfirmationPage> of(
      CaseView view, long sequence, FormData formData, List<FieldError> errors) {
    return view.history().stream()
        .filter(entry -> entry.sequence() == sequence)
        .findFirst()
        .flatMap(
            entry ->
                entry
                    .event()
                    .basedOnSitting()
                    .map(sitting -> of(view, entry, sitting, formData, errors)));
  }

  private static RecordConfirmationPage of(
      CaseView view,
      JournalEntry entry,
      Sitting sitting,
      FormData formData,
      List<FieldError> errors) {
    FormattedEntry formatted = view.formatter().of(entry);
    String base = CaseHeader.url(view.caller(), view.reference());
    return new RecordConfirmationPage(
        CaseHeader.name(view),
        base + Urls.of("history", Long.toString(entry.sequence()), "meeting"),
        base,
        formatted.title(),
        formatted.sentences(),
        entry.metadata().happened().displayText(),
        name(view, entry.metadata().by().person())
            + " on "
            + LondonTime.format(entry.metadata().recorded()),
        Journal.of(view.history()).asOf(java.time.Instant.MAX).known().stream()
            .anyMatch(known -> known.sequence() == entry.sequence() && known.awaitsConfirmation()),
        view.assessment().findings().stream()
            .filter(finding -> finding.sequence() == entry.sequence())
            .map(finding -> finding.reason().message())
            .toList(),
        mayRespond(view, sitting),
        sitting.present().stream()
            .map(attendee -> present(view, sitting, attendee))
            .distinct()
            .toList(),
        RecordConfirmationForm.ANSWERS.stream()
            .map(
                answer ->
                    new Pick(
                        RecordConfirmationForm.code(answer),
                        label(answer),
                        formData.is(
                            RecordConfirmationForm.ANSWER, RecordConfirmationForm.code(answer))))
            .toList(),
        FieldError.messageFor(RecordConfirmationForm.ANSWER, errors),
        formData.text(RecordConfirmationForm.TEXT),
        FieldError.messageFor(RecordConfirmationForm.TEXT, errors),
        CommandOptionFields.of(formData, false, "", errors).key(),
        ErrorSummary.of(errors));
  }

  /** Whether the user may respond: an attendee, or the business unit, which confirms the record. */
  private static boolean mayRespond(CaseView view, Sitting sitting) {
    PersonId person = view.caller().user().person();
    return view.caller().inBusinessUnit()
        || sitting.present().stream().anyMatch(attendee -> attendee.person().equals(person));
  }

  private static String label(
      org.candour.domain.journal.CorrectionEvent.RecordAnswered.Answer answer) {
    return switch (answer) {
      case RIGHT, CONFIRMED -> "It is right";
      case NOT_THERE -> "I was not there";
      case VOTED_OTHERWISE -> "I voted differently or did not agree";
    };
  }

  private static String name(CaseView view, PersonId person) {
    return PersonNames.nameOf(view.names(), person, "A person whose details have been erased");
  }

  private static Present present(CaseView view, Sitting sitting, Attendee attendee) {
    String vote =
        sitting.votes().stream()
            .filter(v -> v.person().equals(attendee.person()))
            .map(v -> vote(v.ballot()))
            .distinct()
            .reduce((a, b) -> a + ", " + b)
            .orElse("");
    boolean chair = sitting.chair().equals(Optional.of(attendee.person()));
    return new Present(
        name(view, attendee.person()), attendee.shownAs() + (chair ? ", in the chair" : ""), vote);
  }

  private static String vote(Ballot ballot) {
    return switch (ballot) {
      case AYE -> "for";
      case NO -> "against";
      case ABSTAIN -> "abstained";
    };
  }
}
