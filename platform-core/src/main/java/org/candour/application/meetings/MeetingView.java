package org.candour.application.meetings;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.challenges.VisibleChallenge;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.ConflictOutlook;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;

/**
 * A meeting as shown to a user.
 *
 * @param caller the viewer, with their roles in the partnership
 * @param order the order and numbers of the whole agenda, which {@code AgendaLine} lists
 * @param seats the seats of the body
 * @param maySit the people who may be marked present, with their possible seats and their agency
 * @param agenda the framework's agenda items, other than cases
 * @param closed the reason the meeting day is not a working day; empty if it is one
 * @param expected the invitees and their responses; only the viewer's own unless they administer
 *     the body's meetings
 * @param details the venue, length and joining link, shown to invitees and administrators
 */
public record MeetingView(
    Caller caller,
    Framework framework,
    MeetingStatus status,
    AgendaOrder order,
    List<Seat> seats,
    List<Candidate> maySit,
    CaseItems caseItems,
    Map<String, String> names,
    List<JournalEntry> history,
    String tag,
    List<AgendaItem> agenda,
    Optional<String> closed,
    List<Invitee> expected,
    MeetingDetails details,
    GeneralRules general,
    Permissions permissions) {
  public MeetingView {
    expected = List.copyOf(expected);
  }

  /**
   * What is shown about the cases on the agenda.
   *
   * @param byCase their labels, by case id
   * @param byItem the same by item id, because a case can have several items
   * @param subjects the name of the person whom an item is about, by item id, if the viewer may see
   *     it
   * @param outcomeWarnings why a recorded outcome cannot be relied on, by item id
   * @param conflicts who is expected but has a conflict of interest, by item id
   */
  public record CaseItems(
      Map<String, CaseLabel> byCase,
      Map<String, CaseLabel> byItem,
      Map<String, String> subjects,
      Map<String, List<String>> outcomeWarnings,
      Map<String, ConflictOutlook> conflicts) {}

  /**
   * The meeting's status under the body's general rules, apart from any item.
   *
   * @param designatedChair the person due to chair, if the framework points to exactly one
   * @param mayChair those present who may chair
   */
  public record GeneralRules(
      QuorumVerdict quorum, Optional<PersonId> designatedChair, List<PersonId> mayChair) {}

  /**
   * What the viewer may do.
   *
   * @param canManage whether they administer or scrutinise the body's meetings
   * @param canChange whether they may reschedule or cancel the meeting
   * @param leads whether they are in the business unit or are the chair
   */
  public record Permissions(
      boolean canManage, boolean canChange, boolean canSeeFiles, boolean leads) {}

  /** Whether the viewer may take a case off the agenda or, once the meeting has begun, defer it. */
  public boolean canTakeOff(MeetingStatus.ItemStanding item) {
    return permissions.leads()
        && !caller.closed()
        && !status.cancelled()
        && item.concluded().isEmpty()
        && label(item).filter(CaseLabel::opens).isPresent();
  }

  /** Whether the viewer may record the attendance and the chair. */
  public boolean canRecordAttendance() {
    return permissions.canManage() && (caller.inBusinessUnit() || !caller.scrutineer());
  }

  /** Whether the viewer may change the format, venue, length and joining link. */
  public boolean canSetDetails() {
    return permissions.leads()
        && permissions.canManage()
        && !caller.scrutineer()
        && !caller.closed()
        && !status.cancelled();
  }

  /** Whether the viewer is offered this move, which they are until the meeting is under way. */
  public boolean canMove(String item, AgendaOrder.Direction direction, Instant now) {
    return ordersAgenda(now) && order.move(status.meeting(), item, direction).isPresent();
  }

  /** Whether the caller may order the agenda, apart from any items whose numbers are fixed. */
  public boolean ordersAgenda(Instant now) {
    return caller.inBusinessUnit() && canSendPack() && !(hasBegun(now) && status.attended());
  }

  public boolean canDeclareForOthers() {
    return caller.canActForOthers() && !caller.closed();
  }

  public boolean canSeePapers() {
    return permissions.canManage() || cases().values().stream().anyMatch(CaseLabel::opens);
  }

  public boolean canSendPack() {
    return caller.canManageMeetings() && !caller.closed() && !status.cancelled();
  }

  public boolean canSeeMinutes(Instant now) {
    return permissions.canManage() && !status.cancelled() && hasBegun(now);
  }

  /** Returns the invitees for whom the viewer may accept or send apologies. */
  public List<Invitee> inviteesToReplyFor(Instant now) {
    if (caller.closed()) {
      return List.of();
    }
    if (caller.canActForOthers()) {
      return expected;
    }
    return isOver(now) ? List.of() : ownResponse().stream().toList();
  }

  public boolean hasBegun(Instant now) {
    return !now.isBefore(status.startsAt().start());
  }

  /** Whether the day of the meeting has ended. */
  public boolean isOver(Instant now) {
    return !now.isBefore(LondonTime.endOf(status.startsAt().day()));
  }

  /** Returns the history without the entries that have been withdrawn. */
  public Stream<JournalEntry> standingHistory() {
    Map<Long, Long> withdrawals = withdrawals();
    return history.stream().filter(entry -> !withdrawals.containsKey(entry.sequence()));
  }

  /** Returns the sequence number of each withdrawal, by that of the entry which it withdrew. */
  public Map<Long, Long> withdrawals() {
    Map<Long, Long> withdrawals = new HashMap<>();
    for (JournalEntry entry : history) {
      if (entry.effective() && entry.event() instanceof Corrected corrected) {
        withdrawals.put(corrected.sequence(), entry.sequence());
      }
    }
    return withdrawals;
  }

  /**
   * Returns when a change to a person's attendance takes effect if it is entered afterwards: at the
   * start of the meeting, or after whatever still stands in the record about them.
   */
  public EventTime timeOfCorrection(PersonId person, boolean takesChair) {
    Stream<EventTime> recorded =
        standingHistory()
            .filter(
                entry ->
                    (takesChair && entry.event() instanceof AttendanceEvent.ChairTaken)
                        || (entry.event() instanceof AttendanceEvent.Arrived arrived
                            && arrived.person().equals(person))
                        || (entry.event() instanceof AttendanceEvent.Departed departed
                            && departed.person().equals(person)))
            .map(entry -> entry.metadata().happened());
    return Stream.concat(Stream.of(status.startsAt()), recorded)
        .max(Comparator.comparing(EventTime::start))
        .orElseThrow();
  }

  /** Returns the label of each case on the agenda, by case id. */
  public Map<String, CaseLabel> cases() {
    return caseItems.byCase();
  }

  /** Returns the label of an item, which names its own step. */
  public Optional<CaseLabel> label(MeetingStatus.ItemStanding item) {
    return Optional.ofNullable(caseItems.byItem().get(item.item()));
  }

  /** Returns the viewer's own response, or empty if they are not invited. */
  public Optional<Invitee> ownResponse() {
    return expected.stream()
        .filter(invitee -> invitee.person().equals(caller.user().person()))
        .findFirst();
  }

  /** Returns the references of the cases on the agenda for which a person has yet to declare. */
  public List<String> undeclaredCases(PersonId person) {
    return cases().values().stream()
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
   * @param challenges the scrutineer's challenges in the case
   * @param undeclared the attendees who have yet to declare their interests in the case; only the
   *     viewer, unless they administer the body's meetings
   */
  public record CaseLabel(
      String reference,
      String title,
      List<DecisionOption> options,
      String stepName,
      boolean opens,
      List<VisibleChallenge> challenges,
      List<PersonId> undeclared) {

    /** Whether the meeting has an outcome to choose, and is not only to discuss the case. */
    public boolean isForDecision() {
      return !options.isEmpty();
    }
  }
}
