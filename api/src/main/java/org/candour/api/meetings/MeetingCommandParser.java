package org.candour.api.meetings;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.api.common.view.ErasureCommandParser;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.Command;
import org.candour.application.common.command.DutyCommand;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.NewMeetingCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.engine.meetings.AgendaOrder.Direction;

/** Parses requests for meeting and duty commands. The {@code do} field selects the command. */
public final class MeetingCommandParser {
  private static final Map<String, MeetingMode> MODES = WireCodes.all(MeetingMode.class);

  private static final Map<String, AttendanceClass> CLASSES = WireCodes.all(AttendanceClass.class);
  private static final Map<String, Direction> DIRECTIONS = WireCodes.all(Direction.class);
  private static final Map<String, Ballot> BALLOTS = WireCodes.all(Ballot.class);

  private static final Map<String, BiFunction<JsonRequest, Framework, MeetingCommand>> PARSERS =
      Map.ofEntries(
          Map.entry("list-item", MeetingCommandParser::listItem),
          Map.entry("move-meeting", MeetingCommandParser::move),
          Map.entry("change-meeting", MeetingCommandParser::change),
          Map.entry("move-item", MeetingCommandParser::moveItem),
          Map.entry(
              "remove-item", (json, framework) -> new AgendaCommand.RemoveItem(json.text("item"))),
          Map.entry(
              "defer-item", (json, framework) -> new AgendaCommand.DeferItem(json.text("item"))),
          Map.entry("call-off-meeting", MeetingCommandParser::callOff),
          Map.entry("set-joining-link", MeetingCommandParser::link),
          Map.entry("set-meeting-details", MeetingCommandParser::details),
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
          Map.entry("erase", (json, framework) -> ErasureCommandParser.read(json)));

  private static final Map<String, BiFunction<JsonRequest, String, Command>> DUTIES =
      Map.of(
          "do-duty",
              (json, duty) ->
                  DutyCommand.Completion.of(
                      duty, json.optionalNarrative("note"), json.optionalDay("covers")),
          "take-back-duty",
              (json, duty) ->
                  new DutyCommand.WithdrawDutyCompletion(duty, json.sequenceNumber("place")),
          "erase", (json, duty) -> ErasureCommandParser.read(json));

  private MeetingCommandParser() {}

  /**
   * Parses a command to call a meeting of the body. Validation errors are collected in the form.
   */
  public static NewMeetingCommand.CallMeeting call(JsonRequest json, String body) {
    return new NewMeetingCommand.CallMeeting(
        body, json.when("startsAt"), json.oneOf("mode", MODES, MeetingMode.IN_ROOM));
  }

  /**
   * Parses a command about a duty outside any review. Validation errors are collected in the form.
   */
  public static Command duty(JsonRequest json, String duty) {
    return json.command(DUTIES).apply(json, duty);
  }

  /** Parses a meeting command. Validation errors are collected in the form. */
  public static MeetingCommand read(JsonRequest json, Framework framework) {
    return json.command(PARSERS).apply(json, framework);
  }

  private static MeetingCommand listItem(JsonRequest json, Framework framework) {
    return new AgendaCommand.ListItem(
        json.text("reference"), json.text("review"), json.text("step"));
  }

  private static MeetingCommand move(JsonRequest json, Framework framework) {
    return new ScheduleCommand.RescheduleMeeting(json.when("startsAt"));
  }

  private static MeetingCommand change(JsonRequest json, Framework framework) {
    return new ScheduleCommand.ChangeMeeting(
        json.when("startsAt"),
        json.oneOf("mode", MODES, MeetingMode.IN_ROOM),
        json.optionalNarrative("link").orElse(""),
        json.optionalText("place").orElse(""),
        json.optionalNumber("minutes"));
  }

  private static MeetingCommand moveItem(JsonRequest json, Framework framework) {
    return new AgendaCommand.MoveItem(
        json.text("item"), json.oneOf("direction", DIRECTIONS, Direction.UP));
  }

  private static MeetingCommand callOff(JsonRequest json, Framework framework) {
    return new ScheduleCommand.CancelMeeting(json.narrative("reason"));
  }

  private static MeetingCommand link(JsonRequest json, Framework framework) {
    return new ScheduleCommand.SetMeetingLink(json.optionalNarrative("link").orElse(""));
  }

  private static MeetingCommand details(JsonRequest json, Framework framework) {
    return new ScheduleCommand.SetMeetingDetails(
        json.optionalNarrative("link").orElse(""),
        json.optionalText("place").orElse(""),
        json.optionalNumber("minutes"));
  }

  private static MeetingCommand answerInvitation(JsonRequest json, Framework framework) {
    return new ScheduleCommand.AnswerInvitation(
        json.person("person"), json.flag("comes"), json.optionalPerson("deputy"));
  }

  private static MeetingCommand arrive(JsonRequest json, Framework framework) {
    return new AttendanceCommand.Arrive(
        json.person("person"),
        json.oneOf("as", CLASSES, AttendanceClass.INVITEE),
        json.oneOf("mode", MODES, MeetingMode.IN_ROOM),
        json.optionalText("seat"));
  }

  private static MeetingCommand depart(JsonRequest json, Framework framework) {
    return new AttendanceCommand.Depart(json.person("person"));
  }

  private static MeetingCommand takeChair(JsonRequest json, Framework framework) {
    return new AttendanceCommand.TakeChair(json.person("person"));
  }

  private static MeetingCommand declareInterest(JsonRequest json, Framework framework) {
    return new AgendaCommand.DeclareInterest(json.text("item"), json.person("person"));
  }

  private static MeetingCommand invite(JsonRequest json, Framework framework) {
    return new AgendaCommand.InviteToItem(json.text("item"), json.person("person"));
  }

  private static MeetingCommand endInvitation(JsonRequest json, Framework framework) {
    return new AgendaCommand.EndInvitation(json.text("item"), json.person("person"));
  }

  private static MeetingCommand decideItem(JsonRequest json, Framework framework) {
    Map<String, Value> answers =
        new HashMap<>(FrameworkAnswerParsers.questions(framework).parseAll(json, "answers"));
    json.optionalNarrative("dissentReasons")
        .ifPresent(reasons -> answers.put(DecisionEvent.DISSENT, new Value.Text(reasons)));
    return new AgendaCommand.DecideItem(
        json.text("item"),
        json.text("option"),
        answers,
        votes(json),
        json.optionalSequenceNumber("adopts"));
  }

  private static MeetingCommand disagreeOnItem(JsonRequest json, Framework framework) {
    return new AgendaCommand.DisagreeOnItem(
        json.text("item"),
        json.narrative("reason"),
        votes(json),
        json.optionalText("option"),
        FrameworkAnswerParsers.questions(framework).parseAll(json, "answers"));
  }

  private static MeetingCommand correctAttendance(JsonRequest json, Framework framework) {
    return new AttendanceCommand.CorrectAttendance(json.sequenceNumber("place"));
  }

  /** Parses the list {@code votes}. */
  public static List<Vote> votes(JsonRequest json) {
    return json.objects(
        "votes",
        vote ->
            new Vote(
                vote.person("person"),
                vote.text("seat"),
                vote.oneOf("ballot", BALLOTS, Ballot.ABSTAIN)));
  }
}
