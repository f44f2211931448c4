package org.candour.web.meetings;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.casework.command.Command;
import org.candour.casework.meetings.MeetingView;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;

/**
 * Shows the replies to a meeting's invitations and the link for joining online.
 *
 * @param link the joining URL; empty if there is none
 * @param keeps whether the user may set the link
 * @param rows the expected attendees, shown to those who manage the body's meetings
 * @param silent the names of those who have not replied; empty if all have
 * @param people those for whom the user may reply; empty if the meeting is over or the user is not
 *     expected
 * @param deputies those who may attend as a deputy
 */
public record ComingPanel(
    String link,
    String linkError,
    boolean keeps,
    List<Row> rows,
    String silent,
    List<Pick> people,
    String comes,
    String comesError,
    List<Pick> deputies) {
  static final String COMES = "comes";
  static final String LINK = "link";
  private static final String PERSON = "expected";
  private static final String DEPUTY = "deputy";

  /** An expected attendee and their reply. */
  public record Row(String name, String seats, String says, String colour) {}

  static ComingPanel of(MeetingView view, Submitted said, List<FieldError> wrong, Instant now) {
    boolean unit = view.caller().runs();
    boolean over = !now.isBefore(Civil.endOf(view.standing().startsAt().day()));
    List<Invitee> theirs =
        view.caller().closed() || (over && !unit)
            ? List.of()
            : unit ? view.expected() : view.own().stream().toList();
    List<String> silent =
        view.expected().stream()
            .filter(its -> its.said().isEmpty())
            .map(its -> name(view, its.person()))
            .toList();
    return new ComingPanel(
        said.text(LINK).isEmpty() ? view.link() : said.text(LINK),
        FieldError.with(LINK, wrong),
        view.keeps() && !view.caller().scrutinises() && !view.caller().closed(),
        view.keeps() ? view.expected().stream().map(its -> row(view, its)).toList() : List.of(),
        silent.isEmpty() || over ? "" : Sentence.and(silent),
        theirs.stream()
            .map(
                its ->
                    new Pick(
                        its.person().value(),
                        name(view, its.person()),
                        said.text(PERSON).isEmpty()
                            ? its.person().equals(view.caller().who().person())
                            : said.is(PERSON, its.person().value())))
            .toList(),
        said.text(COMES).isEmpty()
            ? view.own().flatMap(Invitee::said).map(its -> its.comes() ? "yes" : "no").orElse("")
            : said.text(COMES),
        FieldError.with(COMES, wrong),
        theirs.stream()
            .flatMap(its -> its.deputies().stream())
            .distinct()
            .map(who -> new Pick(who.value(), name(view, who), said.is(DEPUTY, who.value())))
            .toList());
  }

  private static Row row(MeetingView view, Invitee its) {
    Optional<Boolean> comes = its.said().map(answer -> answer.comes());
    String deputy =
        its.said()
            .flatMap(answer -> answer.deputy())
            .map(who -> ". Sends " + name(view, who))
            .orElse("");
    return new Row(
        name(view, its.person()),
        its.seats().isEmpty() ? "Invited to an item" : String.join("; ", its.seats()),
        comes.map(yes -> yes ? "Comes" : "Apologies" + deputy).orElse("No answer yet"),
        comes.map(yes -> yes ? "green" : "grey").orElse("yellow"));
  }

  private static String name(MeetingView view, PersonId person) {
    return view.names().getOrDefault(person.value(), person.value());
  }

  /** Validates a reply to an invitation. */
  static List<FieldError> wrong(Submitted said) {
    return Stream.of(
            said.person(PERSON).isPresent()
                ? Optional.<FieldError>empty()
                : Optional.of(FieldError.input(PERSON, "Choose who it is about")),
            Set.of("yes", "no").contains(said.text(COMES))
                ? Optional.<FieldError>empty()
                : Optional.of(FieldError.input(COMES, "Say whether they come")))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Builds the reply command. A deputy counts only if the invitee is not coming. */
  static Command.OnMeeting answer(Submitted said) {
    boolean comes = said.is(COMES, "yes");
    return new Command.AnswerInvitation(
        said.person(PERSON).orElseThrow(), comes, comes ? Optional.empty() : said.person(DEPUTY));
  }
}
