package org.candour.api.people;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.candour.api.json.Codes;
import org.candour.api.json.Form;
import org.candour.api.people.PeopleBody.Kind;
import org.candour.api.view.Erasures;
import org.candour.api.view.FieldsOf;
import org.candour.body.appointment.Covering;
import org.candour.body.appointment.Deputises;
import org.candour.body.appointment.Holding;
import org.candour.body.appointment.HoldsPost;
import org.candour.body.appointment.HoldsSeat;
import org.candour.body.appointment.WorksFor;
import org.candour.casework.command.Command;
import org.candour.framework.Framework;
import org.candour.journal.Happening.AppointmentEnded.Because;
import org.candour.tenancy.PersonId;

/** Parses requests for commands about people. The {@code do} field selects the command. */
public final class PeopleForms {
  private static final Map<String, Kind> KINDS = Codes.all(Kind.class);
  private static final Map<String, Because> REASONS = Codes.all(Because.class);

  private static final Map<String, Reading> FORMS =
      new TreeMap<>(
          Map.<String, Reading>ofEntries(
              Map.entry("name-person", (form, framework, handsOver) -> name(form)),
              Map.entry("invite-person", PeopleForms::invite),
              Map.entry(
                  "invite-again",
                  (form, framework, handsOver) ->
                      new Command.InviteAgain(form.person("person"), handsOver)),
              Map.entry(
                  "withdraw-invitation",
                  (form, framework, handsOver) ->
                      new Command.WithdrawInvitation(form.person("person"))),
              Map.entry(
                  "confirm-account",
                  (form, framework, handsOver) ->
                      new Command.ConfirmAccount(form.place("request"))),
              Map.entry(
                  "decline-account",
                  (form, framework, handsOver) ->
                      new Command.DeclineAccount(form.place("request"), handsOver)),
              Map.entry("say-how-to-reach", (form, framework, handsOver) -> reach(form)),
              Map.entry("appoint", (form, framework, handsOver) -> appoint(form, framework)),
              Map.entry("end-appointment", (form, framework, handsOver) -> end(form)),
              Map.entry("withdraw-appointment", (form, framework, handsOver) -> withdraw(form)),
              Map.entry("erase", (form, framework, handsOver) -> Erasures.read(form))));

  /** Parses one kind of command. */
  @FunctionalInterface
  private interface Reading {
    Command.OnPeople of(Form form, Framework framework, boolean handsOver);
  }

  private PeopleForms() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return FORMS.keySet();
  }

  /**
   * Parses the command. Validation errors are collected in the form.
   *
   * @param handsOver whether an invitation link is returned to the caller, because the service
   *     sends no email
   */
  public static Command.OnPeople read(Form form, Framework framework, boolean handsOver) {
    return form.oneOf("do", FORMS, PeopleForms::nothing).of(form, framework, handsOver);
  }

  private static Command.OnPeople nothing(Form form, Framework framework, boolean handsOver) {
    form.anythingGoes();
    return new Command.WithdrawAppointment(0, "");
  }

  private static Command.OnPeople name(Form form) {
    return new Command.NamePerson(
        form.person("person"), form.text("name"), form.optionalText("address"));
  }

  private static Command.OnPeople invite(Form form, Framework framework, boolean handsOver) {
    String agency = form.text("agency");
    return new Command.InvitePerson(
        form.text("name"),
        form.text("address"),
        form.optionalText("telephone"),
        agency,
        holding(form, agency),
        form.day("from"),
        form.optionalDay("until"),
        FieldsOf.appointments(framework).in(form, "answers"),
        handsOver);
  }

  private static Command.OnPeople reach(Form form) {
    Optional<PersonId> by = form.optionalPerson("coveredBy");
    Optional<LocalDate> from = by.isEmpty() ? form.optionalDay("from") : day(form, "from");
    Optional<LocalDate> until = by.isEmpty() ? form.optionalDay("until") : day(form, "until");
    return new Command.SayHowToReach(
        form.person("person"),
        form.optionalText("telephone"),
        by.map(one -> new Covering(one, from.orElseThrow(), until.orElseThrow())));
  }

  private static Optional<LocalDate> day(Form form, String name) {
    return Optional.of(form.day(name));
  }

  private static Command.OnPeople appoint(Form form, Framework framework) {
    String agency = form.text("agency");
    return new Command.Appoint(
        form.person("person"),
        agency,
        holding(form, agency),
        form.day("from"),
        form.optionalDay("until"),
        FieldsOf.appointments(framework).in(form, "answers"));
  }

  private static Holding holding(Form form, String agency) {
    return switch (form.oneOf("kind", KINDS, Kind.AGENCY)) {
      case POST -> new HoldsPost(form.text("post"));
      case SEAT -> new HoldsSeat(form.text("body"), form.text("seat"));
      case DEPUTY -> new Deputises(form.text("body"), form.text("seat"));
      case AGENCY -> new WorksFor(agency);
    };
  }

  private static Command.OnPeople end(Form form) {
    return new Command.EndAppointment(
        form.text("appointment"),
        form.optionalDay("until"),
        form.oneOf("because", REASONS, Because.OTHER),
        form.optionalNarrative("reason"));
  }

  private static Command.OnPeople withdraw(Form form) {
    Optional<String> reason = form.optionalNarrative("reason");
    return new Command.WithdrawAppointment(form.place("place"), reason.orElse(""));
  }
}
