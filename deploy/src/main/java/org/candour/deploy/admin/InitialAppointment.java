package org.candour.deploy.admin;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.journal.AppointmentRowMapper;
import org.candour.application.people.InitialAppointmentService;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PersonId;

/**
 * A person and one role that they are to be appointed to.
 *
 * @param kind {@code post}, {@code seat}, {@code deputy} or {@code agency}
 * @param body the body, for a seat
 * @param holding the post or seat
 * @param declared the declarations about them that the framework asks for
 */
public record InitialAppointment(
    PersonId person,
    String name,
    String agency,
    String kind,
    Optional<String> body,
    Optional<String> holding,
    Map<String, Value> declared) {
  public InitialAppointment {
    declared = Map.copyOf(declared);
  }

  /** Creates an appointment to a post, with no declarations. */
  public static InitialAppointment ofPost(
      PersonId person, String name, String agency, String post) {
    return new InitialAppointment(
        person, name, agency, "post", Optional.empty(), Optional.of(post), Map.of());
  }

  /** Returns the command that makes the appointment from the given date. */
  public AppointmentCommand.Appoint toCommand(LocalDate day) {
    return new AppointmentCommand.Appoint(
        person,
        agency,
        AppointmentRowMapper.of(kind, agency, body, holding),
        day,
        Optional.empty(),
        declared);
  }

  /**
   * Returns the appointment as one of the partnership's founding appointments, from the given date.
   */
  public InitialAppointmentService.First firstFrom(LocalDate day) {
    return new InitialAppointmentService.First(name, toCommand(day));
  }
}
