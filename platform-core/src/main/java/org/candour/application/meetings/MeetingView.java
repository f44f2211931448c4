package org.candour.application.meetings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;

/**
 * A meeting as shown to a user.
 *
 * @param caller the viewer, with their roles in the partnership
 * @param seats the seats of the body
 * @param maySit the people who may be marked present, with their possible seats and their agency
 * @param agenda the framework's agenda items, other than cases
 * @param cases the reference and title of each case on the agenda, by case id
 * @param itemLabels the same for each item, by item id, because a case can have several
 * @param closed the reason the meeting day is not a working day; empty if it is one
 * @param mayChange whether the viewer may reschedule or cancel the meeting
 * @param unsure the reasons an item's recorded outcome cannot be relied on, by item
 * @param files whether the viewer may see the meeting's files
 * @param expected the invitees and their responses; only the viewer's own unless they administer
 *     the body's meetings
 * @param details the venue, length and joining link, shown to invitees and administrators
 * @param canManage whether the viewer administers or scrutinises the body's meetings
 */
public record MeetingView(
    Caller caller,
    Framework framework,
    MeetingStatus status,
    List<Seat> seats,
    List<Candidate> maySit,
    Map<String, CaseLabel> cases,
    Map<String, CaseLabel> itemLabels,
    Map<String, String> names,
    List<JournalEntry> history,
    String tag,
    List<AgendaItem> agenda,
    Optional<String> closed,
    boolean mayChange,
    Map<String, List<String>> unsure,
    boolean files,
    List<Invitee> expected,
    MeetingDetails details,
    boolean canManage) {
  public MeetingView {
    expected = List.copyOf(expected);
  }

  /** Returns the label of an item, which names its own step. */
  public Optional<CaseLabel> label(MeetingStatus.ItemStanding item) {
    return Optional.ofNullable(itemLabels.get(item.item()));
  }

  /** Returns the viewer's own response, or empty if they are not invited. */
  public Optional<Invitee> ownResponse() {
    return expected.stream()
        .filter(invitee -> invitee.person().equals(caller.user().person()))
        .findFirst();
  }

  /** Returns the references of the cases on the agenda for which a person has yet to declare. */
  public List<String> undeclaredCases(PersonId person) {
    return cases.values().stream()
        .filter(label -> label.undeclared().contains(person))
        .map(CaseLabel::reference)
        .toList();
  }

  /** A person with an appointment, who may be marked present. */
  public record Candidate(
      String person, String name, String agency, List<String> seats, String capacity) {}

  /**
   * The display details of a case on the agenda.
   *
   * @param opens whether the viewer has access to the whole case, not just this item
   * @param challenges the scrutineer's unanswered challenges in the case
   * @param undeclared the attendees who have yet to declare their interests in the case; only the
   *     viewer, unless they administer the body's meetings
   */
  public record CaseLabel(
      String reference,
      String title,
      List<org.candour.domain.pathway.DecisionOption> options,
      String stepName,
      boolean opens,
      List<Challenge> challenges,
      List<PersonId> undeclared) {}
}
