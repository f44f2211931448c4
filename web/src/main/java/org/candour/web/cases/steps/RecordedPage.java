package org.candour.web.cases.steps;

import java.util.List;
import java.util.Optional;
import org.candour.body.Attendee;
import org.candour.casework.cases.CaseView;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Entry;
import org.candour.journal.Sitting;
import org.candour.quorum.vote.Ballot;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;
import org.candour.wording.EntryWords;

/**
 * View model of a meeting record, for its attendees to check.
 *
 * @param what the decision
 * @param by who recorded it
 * @param waits whether it takes effect only once confirmed
 * @param people the recorded attendees and their votes
 */
public record RecordedPage(
    String caseTitle,
    String action,
    String back,
    String what,
    List<String> says,
    String when,
    String by,
    boolean waits,
    List<String> doubts,
    boolean asked,
    List<Present> people,
    List<Pick> answers,
    String answerError,
    String text,
    String textError,
    String key,
    ErrorSummary wrong) {
  /** A recorded attendee. */
  public record Present(String name, String as, String vote) {}

  static Optional<RecordedPage> of(
      CaseView view, long place, Submitted said, List<FieldError> wrong) {
    return view.history().stream()
        .filter(entry -> entry.place() == place)
        .findFirst()
        .flatMap(
            entry -> entry.what().restsOn().map(sitting -> of(view, entry, sitting, said, wrong)));
  }

  private static RecordedPage of(
      CaseView view, Entry entry, Sitting sitting, Submitted said, List<FieldError> wrong) {
    EntryWords words = view.words().of(entry);
    String base = CaseHead.address(view.caller(), view.reference());
    return new RecordedPage(
        CaseHead.name(view),
        base + Addresses.of("history", Long.toString(entry.place()), "meeting"),
        base,
        words.title(),
        words.says(),
        entry.stamp().happened().words(),
        name(view, entry.stamp().by().person()) + " on " + Civil.words(entry.stamp().recorded()),
        KnownEntry.upTo(java.time.Instant.MAX, view.history()).stream()
            .anyMatch(known -> known.place() == entry.place() && known.waits()),
        view.assessment().findings().stream()
            .filter(finding -> finding.place() == entry.place())
            .map(finding -> finding.reason().says())
            .toList(),
        isAsked(view, sitting),
        sitting.present().stream().map(one -> present(view, sitting, one)).distinct().toList(),
        RecordedForm.ANSWERS.stream()
            .map(
                answer ->
                    new Pick(
                        RecordedForm.code(answer),
                        label(answer),
                        said.is(RecordedForm.ANSWER, RecordedForm.code(answer))))
            .toList(),
        FieldError.with(RecordedForm.ANSWER, wrong),
        said.text(RecordedForm.TEXT),
        FieldError.with(RecordedForm.TEXT, wrong),
        TermsFields.of(said, false, "", wrong).key(),
        ErrorSummary.of(wrong));
  }

  /** Whether the user may respond: an attendee, or the business unit, which confirms the record. */
  private static boolean isAsked(CaseView view, Sitting sitting) {
    PersonId person = view.caller().who().person();
    return view.caller().runs()
        || sitting.present().stream().anyMatch(one -> one.person().equals(person));
  }

  private static String label(org.candour.journal.Happening.RecordAnswered.Answer answer) {
    return switch (answer) {
      case RIGHT, CONFIRMED -> "It is right";
      case NOT_THERE -> "I was not there";
      case VOTED_OTHERWISE -> "I voted otherwise, or did not agree";
    };
  }

  private static String name(CaseView view, PersonId person) {
    return view.names().getOrDefault(person.value(), "Somebody who is no longer known here");
  }

  private static Present present(CaseView view, Sitting sitting, Attendee one) {
    String vote =
        sitting.votes().stream()
            .filter(v -> v.person().equals(one.person()))
            .map(v -> vote(v.ballot()))
            .distinct()
            .reduce((a, b) -> a + ", " + b)
            .orElse("");
    boolean chair = sitting.chair().equals(Optional.of(one.person()));
    return new Present(
        name(view, one.person()), one.shownAs() + (chair ? ", in the chair" : ""), vote);
  }

  private static String vote(Ballot ballot) {
    return switch (ballot) {
      case AYE -> "for";
      case NO -> "against";
      case ABSTAIN -> "abstained";
    };
  }
}
