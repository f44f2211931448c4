package org.candour.web.meetings;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;

/**
 * Shows the replies to a meeting's invitations, and its venue, length and joining link.
 *
 * @param link the joining URL; empty if there is none
 * @param length how long it lasts; empty if that was not given
 * @param canSetDetails whether the user may change the venue, length and link
 * @param rows the expected attendees, shown to those who manage the body's meetings
 * @param summary the number of replies of each kind; empty if the user sees only their own
 * @param people those for whom the user may reply; empty if the meeting is over or the user is not
 *     expected
 * @param deputies those who may attend as a deputy
 */
public record RsvpPanel(
    String link,
    String place,
    String length,
    MeetingDetailsFields details,
    boolean canSetDetails,
    List<Row> rows,
    String summary,
    List<Pick> people,
    String comes,
    String comesError,
    List<Pick> deputies) {
  static final String COMES = "comes";
  private static final String PERSON = "expected";
  private static final String DEPUTY = "deputy";

  /** An expected attendee and their reply. */
  public record Row(String name, String seats, String message, String colour) {}

  static RsvpPanel of(MeetingView view, FormData formData, List<FieldError> errors, Instant now) {
    boolean unit = view.caller().inBusinessUnit();
    boolean over = !now.isBefore(LondonTime.endOf(view.status().startsAt().day()));
    List<Invitee> invitees =
        view.caller().closed() || (over && !unit)
            ? List.of()
            : unit ? view.expected() : view.ownResponse().stream().toList();
    return new RsvpPanel(
        view.details().link(),
        view.details().place(),
        view.details().minutes().map(MeetingDetailsFields::length).orElse(""),
        MeetingDetailsFields.of(MeetingDetailsFields.read(formData, view.details()), errors),
        view.canManage() && !view.caller().scrutineer() && !view.caller().closed(),
        view.canManage()
            ? view.expected().stream().map(invitee -> row(view, invitee)).toList()
            : List.of(),
        view.canManage() && !over ? summary(view.expected()) : "",
        invitees.stream()
            .map(
                invitee ->
                    new Pick(
                        invitee.person().value(),
                        name(view, invitee.person()),
                        formData.text(PERSON).isEmpty()
                            ? invitee.person().equals(view.caller().user().person())
                            : formData.is(PERSON, invitee.person().value())))
            .toList(),
        formData.text(COMES).isEmpty()
            ? view.ownResponse()
                .flatMap(Invitee::reply)
                .map(meetingAnswered -> meetingAnswered.comes() ? "yes" : "no")
                .orElse("")
            : formData.text(COMES),
        FieldError.messageFor(COMES, errors),
        invitees.stream()
            .flatMap(invitee -> invitee.deputies().stream())
            .distinct()
            .map(
                person ->
                    new Pick(
                        person.value(), name(view, person), formData.is(DEPUTY, person.value())))
            .toList());
  }

  private static String summary(List<Invitee> invitees) {
    long noReply = invitees.stream().filter(invitee -> invitee.reply().isEmpty()).count();
    long apologies = invitees.stream().filter(Invitee::apologises).count();
    return (invitees.size() - noReply - apologies)
        + " attending, "
        + apologies
        + " sent apologies, "
        + noReply
        + " yet to reply.";
  }

  private static Row row(MeetingView view, Invitee invitee) {
    Optional<Boolean> comes = invitee.reply().map(answer -> answer.comes());
    String deputy =
        invitee
            .reply()
            .flatMap(answer -> answer.deputy())
            .map(person -> ". Deputy: " + name(view, person))
            .orElse("");
    return new Row(
        name(view, invitee.person()),
        invitee.seats().isEmpty() ? "Invited to an item" : String.join("; ", invitee.seats()),
        comes.map(yes -> yes ? "Attending" : "Apologies" + deputy).orElse("No reply yet"),
        comes.map(yes -> yes ? "green" : "grey").orElse("blue"));
  }

  private static String name(MeetingView view, PersonId person) {
    return PersonNames.nameOf(view.names(), person);
  }

  /** Validates a reply to an invitation. */
  static List<FieldError> validate(FormData formData) {
    return Stream.of(
            formData.person(PERSON).isPresent()
                ? Optional.<FieldError>empty()
                : Optional.of(FieldError.input(PERSON, "Select the person who has replied")),
            Set.of("yes", "no").contains(formData.text(COMES))
                ? Optional.<FieldError>empty()
                : Optional.of(
                    FieldError.input(COMES, "Select yes if attending, or no to send apologies")))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Builds the reply command. A deputy counts only if the invitee is not coming. */
  static MeetingCommand replyCommand(FormData formData) {
    boolean comes = formData.is(COMES, "yes");
    return new ScheduleCommand.AnswerInvitation(
        formData.person(PERSON).orElseThrow(),
        comes,
        comes ? Optional.empty() : formData.person(DEPUTY));
  }
}
