package org.candour.api.meetings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.problem.ReasonResponse;
import org.candour.api.common.view.JournalEntryResponse;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.EventTime;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.engine.meetings.MeetingStatus;

/**
 * A meeting of a body, with its attendance and the quorum for each item.
 *
 * @param tag the ETag
 * @param chair the person chairing, if any
 * @param agenda the standing items from the framework, in addition to cases
 * @param seats the seats of the body
 * @param maySit the people who may be marked present, and in which seats
 * @param joiningLink the URL for joining online
 * @param place the room or address
 * @param minutes the length
 * @param expected the expected attendees and their replies
 */
public record MeetingResponse(
    String body,
    String bodyName,
    String meeting,
    EventTime startsAt,
    MeetingMode mode,
    String tag,
    List<AttendeeResponse> present,
    List<AttendeeResponse> left,
    Optional<String> chair,
    List<ItemResponse> items,
    List<AgendaItemResponse> agenda,
    List<SeatResponse> seats,
    List<MeetingView.Candidate> maySit,
    List<JournalEntryResponse> history,
    Map<String, String> names,
    Optional<String> joiningLink,
    Optional<String> place,
    Optional<Integer> minutes,
    List<ExpectedResponse> expected)
    implements JsonResponse {

  /**
   * An expected attendee.
   *
   * @param comes whether they will attend; absent if they have not replied
   * @param deputy the deputy attending instead
   * @param deputies the eligible deputies
   */
  public record ExpectedResponse(
      String person,
      String name,
      List<String> seats,
      Optional<Boolean> comes,
      Optional<String> deputy,
      List<String> deputies) {}

  /** A seat of the body. */
  public record SeatResponse(
      String id,
      String name,
      Optional<String> agency,
      int places,
      boolean deputyAllowed,
      boolean counts,
      boolean votes) {}

  /**
   * An agenda item.
   *
   * @param chair who chairs it, as text
   * @param mayChair the participants eligible to chair it
   * @param underChair why it cannot be decided under the current chair
   * @param concluded its outcome, if concluded
   * @param invited the people invited to this item, whose invitation gives access to it alone
   */
  public record ItemResponse(
      String item,
      Optional<String> number,
      String reference,
      String title,
      String review,
      String step,
      String stepName,
      QuorumResponse quorum,
      String chair,
      List<String> mayChair,
      Optional<ReasonResponse> underChair,
      List<AttendeeResponse> takingPart,
      int withdrawn,
      Optional<String> concluded,
      List<String> invited) {}

  public static MeetingResponse of(MeetingView view) {
    MeetingStatus now = view.status();
    return new MeetingResponse(
        now.body(),
        now.bodyName(),
        now.meeting(),
        now.startsAt(),
        now.mode(),
        view.tag(),
        AttendeeResponse.all(now.present()),
        AttendeeResponse.all(now.left()),
        now.chair().map(PersonId::value),
        now.items().stream().map(item -> item(view, item)).toList(),
        AgendaItemResponse.all(view.agenda()),
        view.seats().stream()
            .map(
                s ->
                    new SeatResponse(
                        s.id(),
                        s.name(),
                        s.agency(),
                        s.places(),
                        s.deputyAllowed(),
                        s.counts(),
                        s.votes()))
            .toList(),
        view.maySit(),
        view.history().stream()
            .map(e -> JournalEntryResponse.of(e, view.names(), Optional.empty(), Optional.empty()))
            .toList(),
        view.names(),
        Optional.of(view.details().link()).filter(link -> !link.isEmpty()),
        Optional.of(view.details().place()).filter(place -> !place.isEmpty()),
        view.details().minutes(),
        view.expected().stream().map(invitee -> expected(view, invitee)).toList());
  }

  private static ExpectedResponse expected(MeetingView view, Invitee invitee) {
    String person = invitee.person().value();
    return new ExpectedResponse(
        person,
        PersonNames.nameOf(view.names(), invitee.person()),
        invitee.seats(),
        invitee.reply().map(meetingAnswered -> meetingAnswered.comes()),
        invitee.reply().flatMap(meetingAnswered -> meetingAnswered.deputy()).map(PersonId::value),
        invitee.deputies().stream().map(PersonId::value).toList());
  }

  private static ItemResponse item(MeetingView view, MeetingStatus.ItemStanding item) {
    Optional<MeetingView.CaseLabel> caseLabel = view.label(item);
    return new ItemResponse(
        item.item(),
        view.order().numberOf(item.item()),
        caseLabel.map(MeetingView.CaseLabel::reference).orElse(""),
        caseLabel.map(MeetingView.CaseLabel::title).orElse(""),
        item.review(),
        item.step(),
        caseLabel.map(MeetingView.CaseLabel::stepName).orElse(item.step()),
        QuorumResponse.of(item.quorum()),
        item.chair(),
        item.mayChair().stream().map(PersonId::value).toList(),
        item.underChair().map(ReasonResponse::of),
        AttendeeResponse.all(item.sitting().present()),
        item.sitting().withdrawn(),
        item.concluded(),
        item.invited().stream().map(PersonId::value).toList());
  }
}
