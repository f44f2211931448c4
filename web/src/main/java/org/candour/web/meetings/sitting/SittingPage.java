package org.candour.web.meetings.sitting;

import java.util.List;
import org.candour.domain.form.Option;
import org.candour.web.common.Link;
import org.candour.web.meetings.PapersPanel;
import org.candour.web.meetings.RsvpPanel;
import org.candour.web.meetings.business.ItemPage;
import org.candour.web.meetings.decision.DecisionPage;

/**
 * View model of the one page on which a meeting is prepared and run.
 *
 * @param action where its form is sent: the page with the same item open
 * @param notice confirms a save that leaves other input still to be recorded; usually empty
 * @param attendance the table; none before the day, or if the user does not record it
 * @param mayWithdraw those whose interest in the open item the user may record
 */
public record SittingPage(
    String body,
    String address,
    String action,
    String notice,
    Schedule schedule,
    Preparation preparation,
    List<AttendanceTable> attendance,
    QuorumCard quorum,
    List<Option> mayWithdraw,
    Agenda agenda,
    OpenItem open,
    List<Link> links,
    List<Link> more) {

  /**
   * When and how the meeting is held.
   *
   * @param cancellationReason why it was cancelled; empty if it was not
   * @param begun whether it has started, so that decisions can be recorded
   * @param today whether its day has begun, so that arrivals can be recorded
   */
  public record Schedule(
      String when, String where, String cancellationReason, boolean begun, boolean today) {}

  /**
   * What is done before the meeting.
   *
   * @param declarations links to the declarations that the user has yet to make
   * @param undeclared the other attendees who have yet to make theirs
   * @param emailWarning who is not emailed about this meeting; empty if everyone is
   * @param conflicts who has a conflict of interest in an item, and what that does to its quorum
   */
  public record Preparation(
      PapersPanel papers,
      List<Link> declarations,
      List<Undeclared> undeclared,
      String emailWarning,
      List<String> conflicts,
      RsvpPanel replies) {}

  /**
   * An attendee who has yet to declare their interests in a case.
   *
   * @param recordUrl where the business unit records their declaration; empty for other users
   */
  public record Undeclared(String name, String reference, String recordUrl) {}

  /**
   * What the meeting takes.
   *
   * @param canMoveUp the ids of the items that the user may move up
   * @param fixedByPack whether a sent pack is what stops the user from moving items
   * @param hidden the number of items that the user cannot see
   * @param standing the framework's standing items, for a user who does not see ordinary business
   * @param addUrl where to add an item; empty if the user may not
   */
  public record Agenda(
      List<AgendaEntry> entries,
      List<AgendaEntry> removed,
      List<String> canMoveUp,
      List<String> canMoveDown,
      boolean fixedByPack,
      int hidden,
      boolean hasHiddenCases,
      List<String> standing,
      String addUrl) {}

  /** The open item. Each list has at most one element, and all are empty if there is no item. */
  public record OpenItem(
      List<AgendaEntry> entry,
      List<CaseItemPanel> inCase,
      List<DecisionPage> decision,
      List<ItemPage> business) {
    public boolean is(AgendaEntry other) {
      return entry.contains(other);
    }
  }

  /** Whether a case other than the open one has yet to be taken. */
  public boolean hasAnotherCase() {
    return agenda.entries().stream()
        .anyMatch(entry -> entry.isCase() && entry.status().isEmpty() && !open.is(entry));
  }
}
