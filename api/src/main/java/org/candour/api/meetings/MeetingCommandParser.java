package org.candour.api.meetings;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.candour.api.json.JsonRequest;
import org.candour.api.json.WireCodes;
import org.candour.api.view.ErasureCommandParser;
import org.candour.api.view.FrameworkAnswerParsers;
import org.candour.application.command.AgendaCommand;
import org.candour.application.command.AttendanceCommand;
import org.candour.application.command.Command;
import org.candour.application.command.DutyCommand;
import org.candour.application.command.MeetingCommand;
import org.candour.application.command.NewMeetingCommand;
import org.candour.application.command.ScheduleCommand;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.framework.Framework;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;

/** Parses requests for meeting and duty commands. The {@code do} field selects the command. */
public final class MeetingCommandParser {
  private static final Map<String, MeetingMode> MODES = WireCodes.all(MeetingMode.class);

  private static final Map<String, AttendanceClass> CLASSES = WireCodes.all(AttendanceClass.class);
  private static final Map<String, Ballot> BALLOTS = WireCodes.all(Ballot.class);

  private static final Map<String, BiFunction<JsonRequest, Framework, MeetingCommand>> PARSERS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("list-item", MeetingCommandParser::listItem),
              Map.entry("move-meeting", MeetingCommandParser::move),
              Map.entry("call-off-meeting", MeetingCommandParser::callOff),
              Map.entry("set-joining-link", MeetingCommandParser::link),
              Map.entry("answer-invitation", MeetingCommandParser::answerInvitation),
              Map.entry("arrive", MeetingCommandParser::arrive),
              Map.entry("depart", MeetingCommandParser::depart),
              Map.entry("take-chair", MeetingCommandParser::takeChair),
              Map.entry("declare-interest", MeetingCommandParser::declareInterest),
              Map.entry("invite", MeetingCommandParser::invite),
              Map.entry("end-invitation", MeetingCommandParser::endInvitation),
              Map.entry("decide-item", MeetingCommandParser::decideItem),
              Map.entry("disagree-on-item", MeetingCommandParser::disagreeOnItem),
              Map.entry("correct-attendance", MeetingCommandParser::correctAttendance),
              Map.entry("erase", (form, framework) -> ErasureCommandParser.read(form))));

  private static final Map<String, BiFunction<JsonRequest, String, Command>> DUTIES =
      new TreeMap<>(
          Map.of(
              "do-duty",
                  (form, duty) -> new DutyCommand.DoDuty(duty, form.optionalNarrative("note")),
              "take-back-duty",
                  (form, duty) -> new DutyCommand.TakeBackDuty(duty, form.sequenceNumber("place")),
              "erase", (form, duty) -> ErasureCommandParser.read(form)));

  private MeetingCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /**
   * Parses a command to call a meeting of the body. Validation errors are collected in the form.
   */
  public static NewMeetingCommand.CallMeeting call(JsonRequest form, String body) {
    return new NewMeetingCommand.CallMeeting(
        body, form.when("startsAt"), form.oneOf("mode", MODES, MeetingMode.IN_ROOM));
  }

  /**
   * Parses a command about a duty outside any review. Validation errors are collected in the form.
   */
  public static Command duty(JsonRequest form, String duty) {
    return form.oneOf("do", DUTIES, MeetingCommandParser::placeholder).apply(form, duty);
  }

  /** Parses a meeting command. Validation errors are collected in the form. */
  public static MeetingCommand read(JsonRequest form, Framework framework) {
    return form.oneOf("do", PARSERS, MeetingCommandParser::placeholder).apply(form, framework);
  }

  private static MeetingCommand placeholder(JsonRequest form, Framework framework) {
    form.ignoreUnknownFields();
    return new AttendanceCommand.CorrectAttendance(0);
  }

  private static Command placeholder(JsonRequest form, String duty) {
    form.ignoreUnknownFields();
    return new DutyCommand.TakeBackDuty(duty, 0);
  }

  private static MeetingCommand listItem(JsonRequest form, Framework framework) {
    return new AgendaCommand.ListItem(
        form.text("reference"), form.text("review"), form.text("step"));
  }

  private static MeetingCommand move(JsonRequest form, Framework framework) {
    return new ScheduleCommand.MoveMeeting(form.when("startsAt"));
  }

  private static MeetingCommand callOff(JsonRequest form, Framework framework) {
    return new ScheduleCommand.CallOffMeeting(form.narrative("reason"));
  }

  private static MeetingCommand link(JsonRequest form, Framework framework) {
    return new ScheduleCommand.LinkMeeting(form.optionalNarrative("link").orElse(""));
  }

  private static MeetingCommand answerInvitation(JsonRequest form, Framework framework) {
    return new ScheduleCommand.AnswerInvitation(
        form.person("person"), form.flag("comes"), form.optionalPerson("deputy"));
  }

  private static MeetingCommand arrive(JsonRequest form, Framework framework) {
    return new AttendanceCommand.Arrive(
        form.person("person"),
        form.oneOf("as", CLASSES, AttendanceClass.INVITEE),
        form.oneOf("mode", MODES, MeetingMode.IN_ROOM),
        form.optionalText("seat"));
  }

  private static MeetingCommand depart(JsonRequest form, Framework framework) {
    return new AttendanceCommand.Depart(form.person("person"));
  }

  private static MeetingCommand takeChair(JsonRequest form, Framework framework) {
    return new AttendanceCommand.TakeChair(form.person("person"));
  }

  private static MeetingCommand declareInterest(JsonRequest form, Framework framework) {
    return new AgendaCommand.DeclareInterest(form.text("item"), form.person("person"));
  }

  private static MeetingCommand invite(JsonRequest form, Framework framework) {
    return new AgendaCommand.Invite(form.text("item"), form.person("person"));
  }

  private static MeetingCommand endInvitation(JsonRequest form, Framework framework) {
    return new AgendaCommand.EndInvitation(form.text("item"), form.person("person"));
  }

  private static MeetingCommand decideItem(JsonRequest form, Framework framework) {
    return new AgendaCommand.DecideItem(
        form.text("item"),
        form.text("option"),
        FrameworkAnswerParsers.asks(framework).parseAll(form, "answers"),
        votes(form),
        form.optionalSequenceNumber("adopts"));
  }

  private static MeetingCommand disagreeOnItem(JsonRequest form, Framework framework) {
    return new AgendaCommand.DisagreeOnItem(
        form.text("item"), form.narrative("reason"), votes(form));
  }

  private static MeetingCommand correctAttendance(JsonRequest form, Framework framework) {
    return new AttendanceCommand.CorrectAttendance(form.sequenceNumber("place"));
  }

  private static List<Vote> votes(JsonRequest form) {
    return form.objects(
        "votes",
        vote ->
            new Vote(
                vote.person("person"),
                vote.text("seat"),
                vote.oneOf("ballot", BALLOTS, Ballot.ABSTAIN)));
  }
}
