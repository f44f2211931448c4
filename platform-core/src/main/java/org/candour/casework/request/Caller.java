package org.candour.casework.request;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.body.appointment.Appointment;
import org.candour.casework.command.Who;
import org.candour.engine.ruling.Authority;
import org.candour.framework.Framework;
import org.candour.rule.Reason;

/**
 * Where somebody stands in one partnership today.
 *
 * @param capacities what they hold there, in words
 * @param agencies the agencies they work for
 * @param runs whether they hold a post of the business unit
 * @param scrutinises whether they hold a post that scrutinises
 * @param closed whether the partnership is closed, so that nobody writes in it
 */
public record Caller(
    Who who,
    String name,
    List<String> capacities,
    Set<String> agencies,
    boolean runs,
    boolean scrutinises,
    Framework framework,
    boolean closed) {
  /** What whoever wants to write in a partnership that is closed is told. */
  public static final Reason CLOSED =
      Reason.authority("This partnership is closed. You can read everything, and add nothing.")
          .toMend(
              "You can still end appointments and access, and erase data. For anything else, ask the"
                  + " operator to reopen it.");

  /** In a partnership that is open. */
  public Caller(
      Who who,
      String name,
      List<String> capacities,
      Set<String> agencies,
      boolean runs,
      boolean scrutinises,
      Framework framework) {
    this(who, name, capacities, agencies, runs, scrutinises, framework, false);
  }

  /** Where somebody stands now; empty when they hold nothing there. */
  static Optional<Caller> of(Who who, PartnershipData data, Instant now) {
    Authority authority = Authority.at(now, data.history(), data.appointments());
    List<Appointment> held = authority.held().heldBy(who.person(), authority.day());
    return authority
        .framework()
        .filter(f -> !held.isEmpty())
        .map(
            f ->
                new Caller(
                    who,
                    data.names().getOrDefault(who.person().value(), who.person().value()),
                    Capacity.all(held, f),
                    authority.held().agenciesOf(who.person(), authority.day()),
                    authority.runs(who.person()),
                    authority.scrutinises(who.person()),
                    f,
                    data.closed()));
  }

  /** Whether they may see who has opened a case: the business unit and the scrutineer may. */
  public boolean seesReadings() {
    return runs || scrutinises;
  }
}
