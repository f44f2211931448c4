package org.candour.web.cases.steps;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.vote.RecordedVotes;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.text.FormattedEntry;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;

/**
 * View model of a meeting record, for its attendees to check.
 *
 * @param by who recorded it
 * @param awaitsConfirmation whether it takes effect only once confirmed
 * @param people the recorded attendees and their votes
 */
public record RecordConfirmationPage(
    String caseTitle,
    String action,
    String back,
    String decision,
    List<String> sentences,
    String when,
    String by,
    boolean awaitsConfirmation,
    List<String> concerns,
    boolean canRespond,
    List<Present> people) {
  /** A recorded attendee. */
  public record Present(String name, String capacity, String vote) {}

  static Optional<RecordConfirmationPage> of(CaseView view, long sequence) {
    return view.history().stream()
        .filter(entry -> entry.sequence() == sequence)
        .findFirst()
        .flatMap(entry -> entry.event().basedOnSitting().map(sitting -> of(view, entry, sitting)));
  }

  private static RecordConfirmationPage of(CaseView view, JournalEntry entry, Sitting sitting) {
    FormattedEntry formatted = view.formatter().of(entry);
    String base = CaseHeader.url(view);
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
        view.awaitsConfirmation(entry),
        view.assessment().findings().stream()
            .filter(finding -> finding.sequence() == entry.sequence())
            .map(finding -> finding.reason().message())
            .toList(),
        view.canRespondTo(sitting),
        sitting.present().stream()
            .map(attendee -> present(view, sitting, view.formatter().votes(entry), attendee))
            .distinct()
            .toList());
  }

  private static String name(CaseView view, PersonId person) {
    return PersonNames.nameOf(view.names(), person, "A person whose details have been erased");
  }

  private static Present present(
      CaseView view, Sitting sitting, RecordedVotes votes, Attendee attendee) {
    String vote =
        sitting.votes().stream()
            .filter(v -> v.person().equals(attendee.person()))
            .map(v -> votes.describe(v.ballot()))
            .distinct()
            .reduce((a, b) -> a + ", " + b)
            .orElse("");
    boolean chair = sitting.chair().equals(Optional.of(attendee.person()));
    return new Present(
        name(view, attendee.person()), attendee.shownAs() + (chair ? ", in the chair" : ""), vote);
  }
}
