package org.candour.api.people;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.api.common.view.ErasureCommandParser;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.api.people.PeopleResponse.Kind;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded.Because;
import org.candour.domain.tenancy.PersonId;

/** Parses requests for commands about people. The {@code do} field selects the command. */
public final class PeopleCommandParser {
  private static final Map<String, Kind> KINDS = WireCodes.all(Kind.class);
  private static final Map<String, Because> REASONS = WireCodes.all(Because.class);

  private static final Map<String, CommandReader> PARSERS =
      Map.<String, CommandReader>ofEntries(
          Map.entry("name-person", (json, framework, handsOver) -> name(json)),
          Map.entry("invite-person", PeopleCommandParser::invite),
          Map.entry(
              "invite-again",
              (json, framework, handsOver) ->
                  new InvitationCommand.ResendInvitation(json.person("person"), handsOver)),
          Map.entry(
              "withdraw-invitation",
              (json, framework, handsOver) ->
                  new InvitationCommand.WithdrawInvitation(json.person("person"))),
          Map.entry(
              "confirm-account",
              (json, framework, handsOver) ->
                  new InvitationCommand.ConfirmAccount(json.sequenceNumber("request"))),
          Map.entry(
              "decline-account",
              (json, framework, handsOver) ->
                  new InvitationCommand.DeclineAccount(json.sequenceNumber("request"), handsOver)),
          Map.entry(
              "change-account",
              (json, framework, handsOver) ->
                  new InvitationCommand.ChangeAccount(
                      json.person("person"), json.text("address"), handsOver)),
          Map.entry("say-how-to-reach", (json, framework, handsOver) -> contactDetails(json)),
          Map.entry(
              "end-sessions",
              (json, framework, handsOver) -> new PersonCommand.EndSessions(json.person("person"))),
          Map.entry("appoint", (json, framework, handsOver) -> appoint(json, framework)),
          Map.entry("end-appointment", (json, framework, handsOver) -> end(json)),
          Map.entry("withdraw-appointment", (json, framework, handsOver) -> withdraw(json)),
          Map.entry("erase", (json, framework, handsOver) -> ErasureCommandParser.read(json)));

  /** Parses one kind of command. */
  @FunctionalInterface
  private interface CommandReader {
    PeopleCommand of(JsonRequest json, Framework framework, boolean handsOver);
  }

  private PeopleCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /**
   * Parses the command. Validation errors are collected in the form.
   *
   * @param handsOver whether an invitation link is returned to the caller, because the service
   *     sends no email
   */
  public static PeopleCommand read(JsonRequest json, Framework framework, boolean handsOver) {
    return json.command(PARSERS).of(json, framework, handsOver);
  }

  private static PeopleCommand name(JsonRequest json) {
    return new PersonCommand.NamePerson(
        json.person("person"), json.text("name"), json.optionalText("address"));
  }

  private static PeopleCommand invite(JsonRequest json, Framework framework, boolean handsOver) {
    String agency = json.text("agency");
    return new InvitationCommand.InvitePerson(
        json.text("name"),
        json.text("address"),
        json.optionalText("telephone"),
        agency,
        holding(json, agency),
        json.day("from"),
        json.optionalDay("until"),
        FrameworkAnswerParsers.appointments(framework).parseAll(json, "answers"),
        handsOver);
  }

  private static PeopleCommand contactDetails(JsonRequest json) {
    Optional<PersonId> by = json.optionalPerson("coveredBy");
    boolean away = json.optionalFlag("away").orElse(false) || by.isPresent();
    Optional<LocalDate> from = away ? day(json, "from") : json.optionalDay("from");
    Optional<LocalDate> until = away ? day(json, "until") : json.optionalDay("until");
    return new PersonCommand.SetContactDetails(
        json.person("person"),
        json.optionalText("telephone"),
        away
            ? Optional.of(new AwayPeriod(by, from.orElseThrow(), until.orElseThrow()))
            : Optional.empty());
  }

  private static Optional<LocalDate> day(JsonRequest json, String name) {
    return Optional.of(json.day(name));
  }

  private static PeopleCommand appoint(JsonRequest json, Framework framework) {
    String agency = json.text("agency");
    return new AppointmentCommand.Appoint(
        json.person("person"),
        agency,
        holding(json, agency),
        json.day("from"),
        json.optionalDay("until"),
        FrameworkAnswerParsers.appointments(framework).parseAll(json, "answers"));
  }

  private static Holding holding(JsonRequest json, String agency) {
    return switch (json.oneOf("kind", KINDS, Kind.AGENCY)) {
      case POST -> new HoldsPost(json.text("post"));
      case SEAT -> new HoldsSeat(json.text("body"), json.text("seat"));
      case DEPUTY -> new Deputises(json.text("body"), json.text("seat"));
      case AGENCY -> new WorksFor(agency);
    };
  }

  private static PeopleCommand end(JsonRequest json) {
    AppointmentCommand.EndAppointment command =
        new AppointmentCommand.EndAppointment(
            json.text("appointment"),
            json.optionalDay("until"),
            json.oneOf("because", REASONS, Because.OTHER),
            json.optionalNarrative("reason"),
            json.optionalFlag("otherRoles").filter(asked -> asked));
    if (command.otherRoles().isPresent() && command.because() != Because.LEFT) {
      throw InvalidRequestException.of("otherRoles", "Send this only if “because” is “left”.");
    }
    return command;
  }

  private static PeopleCommand withdraw(JsonRequest json) {
    Optional<String> reason = json.optionalNarrative("reason");
    return new AppointmentCommand.WithdrawAppointment(
        json.sequenceNumber("place"), reason.orElse(""));
  }
}
