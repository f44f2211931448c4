package org.candour.api.people;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.candour.api.json.JsonRequest;
import org.candour.api.json.WireCodes;
import org.candour.api.people.PeopleResponse.Kind;
import org.candour.api.view.ErasureCommandParser;
import org.candour.api.view.FrameworkAnswerParsers;
import org.candour.application.command.AppointmentCommand;
import org.candour.application.command.InvitationCommand;
import org.candour.application.command.PeopleCommand;
import org.candour.application.command.PersonCommand;
import org.candour.domain.body.appointment.CoverPeriod;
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
      new TreeMap<>(
          Map.<String, CommandReader>ofEntries(
              Map.entry("name-person", (form, framework, handsOver) -> name(form)),
              Map.entry("invite-person", PeopleCommandParser::invite),
              Map.entry(
                  "invite-again",
                  (form, framework, handsOver) ->
                      new InvitationCommand.InviteAgain(form.person("person"), handsOver)),
              Map.entry(
                  "withdraw-invitation",
                  (form, framework, handsOver) ->
                      new InvitationCommand.WithdrawInvitation(form.person("person"))),
              Map.entry(
                  "confirm-account",
                  (form, framework, handsOver) ->
                      new InvitationCommand.ConfirmAccount(form.sequenceNumber("request"))),
              Map.entry(
                  "decline-account",
                  (form, framework, handsOver) ->
                      new InvitationCommand.DeclineAccount(
                          form.sequenceNumber("request"), handsOver)),
              Map.entry("say-how-to-reach", (form, framework, handsOver) -> contactDetails(form)),
              Map.entry("appoint", (form, framework, handsOver) -> appoint(form, framework)),
              Map.entry("end-appointment", (form, framework, handsOver) -> end(form)),
              Map.entry("withdraw-appointment", (form, framework, handsOver) -> withdraw(form)),
              Map.entry("erase", (form, framework, handsOver) -> ErasureCommandParser.read(form))));

  /** Parses one kind of command. */
  @FunctionalInterface
  private interface CommandReader {
    PeopleCommand of(JsonRequest form, Framework framework, boolean handsOver);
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
  public static PeopleCommand read(JsonRequest form, Framework framework, boolean handsOver) {
    return form.oneOf("do", PARSERS, PeopleCommandParser::placeholder)
        .of(form, framework, handsOver);
  }

  private static PeopleCommand placeholder(
      JsonRequest form, Framework framework, boolean handsOver) {
    form.ignoreUnknownFields();
    return new AppointmentCommand.WithdrawAppointment(0, "");
  }

  private static PeopleCommand name(JsonRequest form) {
    return new PersonCommand.NamePerson(
        form.person("person"), form.text("name"), form.optionalText("address"));
  }

  private static PeopleCommand invite(JsonRequest form, Framework framework, boolean handsOver) {
    String agency = form.text("agency");
    return new InvitationCommand.InvitePerson(
        form.text("name"),
        form.text("address"),
        form.optionalText("telephone"),
        agency,
        holding(form, agency),
        form.day("from"),
        form.optionalDay("until"),
        FrameworkAnswerParsers.appointments(framework).parseAll(form, "answers"),
        handsOver);
  }

  private static PeopleCommand contactDetails(JsonRequest form) {
    Optional<PersonId> by = form.optionalPerson("coveredBy");
    Optional<LocalDate> from = by.isEmpty() ? form.optionalDay("from") : day(form, "from");
    Optional<LocalDate> until = by.isEmpty() ? form.optionalDay("until") : day(form, "until");
    return new PersonCommand.SayHowToReach(
        form.person("person"),
        form.optionalText("telephone"),
        by.map(person -> new CoverPeriod(person, from.orElseThrow(), until.orElseThrow())));
  }

  private static Optional<LocalDate> day(JsonRequest form, String name) {
    return Optional.of(form.day(name));
  }

  private static PeopleCommand appoint(JsonRequest form, Framework framework) {
    String agency = form.text("agency");
    return new AppointmentCommand.Appoint(
        form.person("person"),
        agency,
        holding(form, agency),
        form.day("from"),
        form.optionalDay("until"),
        FrameworkAnswerParsers.appointments(framework).parseAll(form, "answers"));
  }

  private static Holding holding(JsonRequest form, String agency) {
    return switch (form.oneOf("kind", KINDS, Kind.AGENCY)) {
      case POST -> new HoldsPost(form.text("post"));
      case SEAT -> new HoldsSeat(form.text("body"), form.text("seat"));
      case DEPUTY -> new Deputises(form.text("body"), form.text("seat"));
      case AGENCY -> new WorksFor(agency);
    };
  }

  private static PeopleCommand end(JsonRequest form) {
    return new AppointmentCommand.EndAppointment(
        form.text("appointment"),
        form.optionalDay("until"),
        form.oneOf("because", REASONS, Because.OTHER),
        form.optionalNarrative("reason"));
  }

  private static PeopleCommand withdraw(JsonRequest form) {
    Optional<String> reason = form.optionalNarrative("reason");
    return new AppointmentCommand.WithdrawAppointment(
        form.sequenceNumber("place"), reason.orElse(""));
  }
}
