package org.candour.api.meetings;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.candour.api.json.Codes;
import org.candour.api.json.Form;
import org.candour.api.view.Erasures;
import org.candour.api.view.FieldsOf;
import org.candour.body.AttendanceClass;
import org.candour.body.Mode;
import org.candour.casework.command.Command;
import org.candour.framework.Framework;
import org.candour.quorum.vote.Ballot;
import org.candour.quorum.vote.Vote;

/** Parses requests for meeting and duty commands. The {@code do} field selects the command. */
public final class MeetingForms {
  private static final Map<String, Mode> MODES = Codes.all(Mode.class);

  private static final Map<String, AttendanceClass> CLASSES = Codes.all(AttendanceClass.class);
  private static final Map<String, Ballot> BALLOTS = Codes.all(Ballot.class);

  private static final Map<String, BiFunction<Form, Framework, Command.OnMeeting>> FORMS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("list-item", MeetingForms::listItem),
              Map.entry("move-meeting", MeetingForms::move),
              Map.entry("call-off-meeting", MeetingForms::callOff),
              Map.entry("set-joining-link", MeetingForms::link),
              Map.entry("answer-invitation", MeetingForms::answerInvitation),
              Map.entry("arrive", MeetingForms::arrive),
              Map.entry("depart", MeetingForms::depart),
              Map.entry("take-chair", MeetingForms::takeChair),
              Map.entry("declare-interest", MeetingForms::declareInterest),
              Map.entry("invite", MeetingForms::invite),
              Map.entry("end-invitation", MeetingForms::endInvitation),
              Map.entry("decide-item", MeetingForms::decideItem),
              Map.entry("disagree-on-item", MeetingForms::disagreeOnItem),
              Map.entry("correct-attendance", MeetingForms::correctAttendance),
              Map.entry("erase", (form, framework) -> Erasures.read(form))));

  private static final Map<String, BiFunction<Form, String, Command>> DUTIES =
      new TreeMap<>(
          Map.of(
              "do-duty", (form, duty) -> new Command.DoDuty(duty, form.optionalNarrative("note")),
              "take-back-duty", (form, duty) -> new Command.TakeBackDuty(duty, form.place("place")),
              "erase", (form, duty) -> Erasures.read(form)));

  private MeetingForms() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return FORMS.keySet();
  }

  /**
   * Parses a command to call a meeting of the body. Validation errors are collected in the form.
   */
  public static Command.CallMeeting call(Form form, String body) {
    return new Command.CallMeeting(
        body, form.when("startsAt"), form.oneOf("mode", MODES, Mode.IN_ROOM));
  }

  /**
   * Parses a command about a duty outside any review. Validation errors are collected in the form.
   */
  public static Command duty(Form form, String duty) {
    return form.oneOf("do", DUTIES, MeetingForms::nothing).apply(form, duty);
  }

  /** Parses a meeting command. Validation errors are collected in the form. */
  public static Command.OnMeeting read(Form form, Framework framework) {
    return form.oneOf("do", FORMS, MeetingForms::nothing).apply(form, framework);
  }

  private static Command.OnMeeting nothing(Form form, Framework framework) {
    form.anythingGoes();
    return new Command.CorrectAttendance(0);
  }

  private static Command nothing(Form form, String duty) {
    form.anythingGoes();
    return new Command.TakeBackDuty(duty, 0);
  }

  private static Command.OnMeeting listItem(Form form, Framework framework) {
    return new Command.ListItem(form.text("reference"), form.text("review"), form.text("step"));
  }

  private static Command.OnMeeting move(Form form, Framework framework) {
    return new Command.MoveMeeting(form.when("startsAt"));
  }

  private static Command.OnMeeting callOff(Form form, Framework framework) {
    return new Command.CallOffMeeting(form.narrative("reason"));
  }

  private static Command.OnMeeting link(Form form, Framework framework) {
    return new Command.LinkMeeting(form.optionalNarrative("link").orElse(""));
  }

  private static Command.OnMeeting answerInvitation(Form form, Framework framework) {
    return new Command.AnswerInvitation(
        form.person("person"), form.yes("comes"), form.optionalPerson("deputy"));
  }

  private static Command.OnMeeting arrive(Form form, Framework framework) {
    return new Command.Arrive(
        form.person("person"),
        form.oneOf("as", CLASSES, AttendanceClass.INVITEE),
        form.oneOf("mode", MODES, Mode.IN_ROOM),
        form.optionalText("seat"));
  }

  private static Command.OnMeeting depart(Form form, Framework framework) {
    return new Command.Depart(form.person("person"));
  }

  private static Command.OnMeeting takeChair(Form form, Framework framework) {
    return new Command.TakeChair(form.person("person"));
  }

  private static Command.OnMeeting declareInterest(Form form, Framework framework) {
    return new Command.DeclareInterest(form.text("item"), form.person("person"));
  }

  private static Command.OnMeeting invite(Form form, Framework framework) {
    return new Command.Invite(form.text("item"), form.person("person"));
  }

  private static Command.OnMeeting endInvitation(Form form, Framework framework) {
    return new Command.EndInvitation(form.text("item"), form.person("person"));
  }

  private static Command.OnMeeting decideItem(Form form, Framework framework) {
    return new Command.DecideItem(
        form.text("item"),
        form.text("option"),
        FieldsOf.asks(framework).in(form, "answers"),
        votes(form),
        form.optionalPlace("adopts"));
  }

  private static Command.OnMeeting disagreeOnItem(Form form, Framework framework) {
    return new Command.DisagreeOnItem(form.text("item"), form.narrative("reason"), votes(form));
  }

  private static Command.OnMeeting correctAttendance(Form form, Framework framework) {
    return new Command.CorrectAttendance(form.place("place"));
  }

  private static List<Vote> votes(Form form) {
    return form.forms(
        "votes",
        vote ->
            new Vote(
                vote.person("person"),
                vote.text("seat"),
                vote.oneOf("ballot", BALLOTS, Ballot.ABSTAIN)));
  }
}
