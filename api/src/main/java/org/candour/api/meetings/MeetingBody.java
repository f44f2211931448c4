package org.candour.api.meetings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.ReasonBody;
import org.candour.api.view.EntryBody;
import org.candour.body.Mode;
import org.candour.casework.meetings.MeetingView;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.engine.meetings.MeetingStanding;
import org.candour.tenancy.PersonId;
import org.candour.time.When;

/**
 * A meeting of a body, with its attendance and the quorum for each item.
 *
 * @param tag the ETag
 * @param chair the person chairing, if any
 * @param agenda the standing items from the framework, in addition to cases
 * @param seats the seats of the body
 * @param maySit the people who may be marked present, and in which seats
 * @param joiningLink the URL for joining online
 * @param expected the expected attendees and their replies
 */
public record MeetingBody(
    String body,
    String bodyName,
    String meeting,
    When startsAt,
    Mode mode,
    String tag,
    List<AttendeeBody> present,
    List<AttendeeBody> left,
    Optional<String> chair,
    List<ItemBody> items,
    List<AgendaItemBody> agenda,
    List<SeatBody> seats,
    List<CandidateBody> maySit,
    List<EntryBody> history,
    Map<String, String> names,
    Optional<String> joiningLink,
    List<ExpectedBody> expected)
    implements JsonBody {

  /**
   * An expected attendee.
   *
   * @param comes whether they will attend; absent if they have not replied
   * @param deputy the deputy attending instead
   * @param deputies the eligible deputies
   */
  public record ExpectedBody(
      String person,
      String name,
      List<String> seats,
      Optional<Boolean> comes,
      Optional<String> deputy,
      List<String> deputies) {}

  /** A seat of the body. */
  public record SeatBody(
      String id,
      String name,
      Optional<String> agency,
      int places,
      boolean deputyAllowed,
      boolean counts,
      boolean votes) {}

  /** A person whose appointment lets them attend. */
  public record CandidateBody(
      String person, String name, String agency, List<String> seats, String capacity) {}

  /**
   * An agenda item.
   *
   * @param chair who chairs it, as text
   * @param mayChair the participants eligible to chair it
   * @param underChair why it cannot be decided under the current chair
   * @param concluded its outcome, if concluded
   * @param invited the people invited to this item, whose invitation gives access to it alone
   */
  public record ItemBody(
      String item,
      String reference,
      String title,
      String review,
      String step,
      String stepName,
      QuorumBody quorum,
      String chair,
      List<String> mayChair,
      Optional<ReasonBody> underChair,
      List<AttendeeBody> takingPart,
      int withdrawn,
      Optional<String> concluded,
      List<String> invited) {}

  public static MeetingBody of(MeetingView view) {
    MeetingStanding now = view.standing();
    return new MeetingBody(
        now.body(),
        now.bodyName(),
        now.meeting(),
        now.startsAt(),
        now.mode(),
        view.tag(),
        AttendeeBody.all(now.present()),
        AttendeeBody.all(now.left()),
        now.chair().map(PersonId::value),
        now.items().stream().map(item -> item(view, item)).toList(),
        AgendaItemBody.all(view.agenda()),
        view.seats().stream()
            .map(
                s ->
                    new SeatBody(
                        s.id(),
                        s.name(),
                        s.agency(),
                        s.places(),
                        s.deputyAllowed(),
                        s.counts(),
                        s.votes()))
            .toList(),
        view.maySit().stream()
            .map(c -> new CandidateBody(c.person(), c.name(), c.agency(), c.seats(), c.capacity()))
            .toList(),
        view.history().stream()
            .map(e -> EntryBody.of(e, view.names(), Optional.empty(), Optional.empty()))
            .toList(),
        view.names(),
        Optional.of(view.link()).filter(link -> !link.isEmpty()),
        view.expected().stream().map(its -> expected(view, its)).toList());
  }

  private static ExpectedBody expected(MeetingView view, Invitee its) {
    String person = its.person().value();
    return new ExpectedBody(
        person,
        view.names().getOrDefault(person, person),
        its.seats(),
        its.said().map(said -> said.comes()),
        its.said().flatMap(said -> said.deputy()).map(PersonId::value),
        its.deputies().stream().map(PersonId::value).toList());
  }

  private static ItemBody item(MeetingView view, MeetingStanding.ItemStanding item) {
    Optional<MeetingView.CaseLabel> its = Optional.ofNullable(view.cases().get(item.caseId()));
    return new ItemBody(
        item.item(),
        its.map(MeetingView.CaseLabel::reference).orElse(""),
        its.map(MeetingView.CaseLabel::title).orElse(""),
        item.review(),
        item.step(),
        its.map(MeetingView.CaseLabel::stepName).orElse(item.step()),
        QuorumBody.of(item.quorum()),
        item.chair(),
        item.mayChair().stream().map(PersonId::value).toList(),
        item.underChair().map(ReasonBody::of),
        AttendeeBody.all(item.sitting().present()),
        item.sitting().withdrawn(),
        item.concluded(),
        item.invited().stream().map(PersonId::value).toList());
  }
}
