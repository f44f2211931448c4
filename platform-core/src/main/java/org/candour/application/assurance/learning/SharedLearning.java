package org.candour.application.assurance.learning;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.learning.Themes;
import org.candour.domain.time.EventTime;

/**
 * A bulletin or learning event, as one reader may see it. It is exactly one of the two.
 *
 * @param reference its case or matter, if the reader reads that in full
 * @param agencies every agency that it went to for such a reader, and otherwise only their own
 */
public record SharedLearning(
    Caller caller,
    Themes themes,
    String id,
    String review,
    Optional<String> reference,
    Optional<ReleaseRow> bulletin,
    Optional<Event> event,
    LocalDate replyBy,
    List<AgencyStatus> agencies) {
  /** The stages of a learning event. */
  public enum Stage {
    PLANNED,
    HELD,
    CANCELLED
  }

  /** The details of a learning event. */
  public record Event(String title, String venue, EventTime startsAt, Stage stage) {}

  /**
   * What one agency has answered.
   *
   * @param awaited whether it has yet to name its attendee or confirm its briefing
   * @param absent whether it did not come to the event
   * @param reachable whether it has a contact who can be emailed
   * @param canAnswer whether the reader may answer for it
   */
  public record AgencyStatus(
      String agency,
      String name,
      boolean awaited,
      boolean absent,
      boolean reachable,
      boolean canAnswer,
      Optional<LearningEvent.AttendeeNamed> attendee,
      Optional<LearningEvent.LearningShared> briefing) {}

  public String title() {
    return bulletin.map(ReleaseRow::title).orElseGet(() -> event.orElseThrow().title());
  }

  public LocalDate day() {
    return bulletin.map(ReleaseRow::date).orElseGet(() -> event.orElseThrow().startsAt().day());
  }

  /** Returns the ids of the agencies that have yet to answer. */
  public List<String> awaited() {
    return agencies.stream().filter(AgencyStatus::awaited).map(AgencyStatus::agency).toList();
  }

  public boolean isAt(Stage stage) {
    return event.filter(found -> found.stage() == stage).isPresent();
  }

  /** Whether the reader may arrange it and remind agencies. */
  public boolean canManage() {
    return reference.isPresent()
        && !caller.closed()
        && (caller.inBusinessUnit() || !caller.scrutineer());
  }

  /** Whether the reader may send reminders, and an agency would get one. */
  public boolean canRemind() {
    return canManage()
        && agencies.stream().anyMatch(agency -> agency.awaited() && agency.reachable());
  }

  public boolean canRecordAttendance() {
    return canManage() && event.isPresent() && !isAt(Stage.CANCELLED);
  }

  /** Whether the reader may change or cancel it. */
  public boolean canChangeEvent() {
    return canManage() && isAt(Stage.PLANNED);
  }
}
