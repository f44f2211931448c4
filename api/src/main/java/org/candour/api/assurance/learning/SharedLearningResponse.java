package org.candour.api.assurance.learning;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.learning.AttendeeRole;
import org.candour.domain.time.EventTime;

/** A bulletin or learning event, with the answers that the caller may see. */
public record SharedLearningResponse(
    String id,
    String title,
    Optional<String> reference,
    Optional<BulletinResponse> bulletin,
    Optional<EventResponse> event,
    Optional<LocalDate> replyBy,
    List<AgencyResponse> agencies)
    implements JsonResponse {
  /** A list of them. */
  public record All(List<SharedLearningResponse> items) implements JsonResponse {}

  /** The content of a bulletin. */
  public record BulletinResponse(
      LocalDate sent,
      int edition,
      String editionNote,
      String summary,
      List<String> themes,
      int files) {}

  /** The details of a learning event. */
  public record EventResponse(EventTime startsAt, String venue, SharedLearning.Stage stage) {}

  /** What one agency has answered. */
  public record AgencyResponse(
      String agency,
      String name,
      boolean awaited,
      boolean absent,
      boolean hasContact,
      Optional<String> attendee,
      Optional<AttendeeRole> role,
      Optional<LocalDate> briefedOn,
      Optional<String> briefed) {}

  static SharedLearningResponse of(SharedLearning item) {
    return new SharedLearningResponse(
        item.id(),
        item.title(),
        item.reference(),
        item.bulletin()
            .map(
                row ->
                    new BulletinResponse(
                        row.date(),
                        row.edition(),
                        row.editionNote(),
                        row.summary(),
                        row.themes(),
                        row.files().size())),
        item.event()
            .map(event -> new EventResponse(event.startsAt(), event.venue(), event.stage())),
        Optional.of(item.replyBy()).filter(day -> !item.awaited().isEmpty()),
        item.agencies().stream()
            .map(
                agency ->
                    new AgencyResponse(
                        agency.agency(),
                        agency.name(),
                        agency.awaited(),
                        agency.absent(),
                        agency.reachable(),
                        agency.attendee().map(named -> named.textOf(LearningEvent.ATTENDEE)),
                        agency.attendee().map(LearningEvent.AttendeeNamed::role),
                        agency.briefing().map(LearningEvent.LearningShared::on),
                        agency.briefing().map(shared -> shared.textOf(LearningEvent.BRIEFED))))
            .toList());
  }
}
