package org.candour.application.work.worklist;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;

/**
 * The owners, in any framework version, that each person acts for today. They are kept with the
 * appointments, which are read again whenever a framework changes.
 */
final class HeldOwners {
  private record OnDay(LocalDate day, List<String> codes) {}

  private final Map<PersonId, OnDay> byPerson = new ConcurrentHashMap<>();

  static List<String> codes(RequestContext request) {
    LocalDate today = request.today();
    HeldOwners kept =
        request.data().appointments().at(request.now()).derived(HeldOwners.class, HeldOwners::new);
    OnDay held = kept.byPerson.get(request.person());
    if (held == null || !held.day().equals(today)) {
      held = new OnDay(today, find(request));
      kept.byPerson.put(request.person(), held);
    }
    return held.codes();
  }

  private static List<String> find(RequestContext request) {
    Owner.ResolutionContext seats = request.seats();
    return request.data().history().versions().stream()
        .flatMap(version -> Stream.concat(recurringOwners(version), stepOwners(version)))
        .distinct() // most steps share a few owners
        // only the agencies that a review asks owe such a step, each under its own code
        .filter(owner -> !(owner instanceof Owner.ByAgency))
        .filter(owner -> owner.isHeldBy(request.person(), request.today(), seats))
        .map(Owner::code)
        .toList();
  }

  /** Returns who may have to take a step: its owner, or the party that settles a disagreement. */
  private static Stream<Owner> stepOwners(Framework framework) {
    return Stream.concat(
        framework.pathways().stream().flatMap(type -> type.steps().stream()).map(Step::owner),
        framework.escalationPaths().values().stream().flatMap(EscalationPath::owners));
  }

  /** Returns the owners of recurring duties and meetings outside any review. */
  private static Stream<Owner> recurringOwners(Framework framework) {
    return Stream.concat(
        framework.duties().values().stream().map(RecurringDuty::owner),
        framework.bodies().values().stream()
            .filter(constitution -> !constitution.meetings().isEmpty())
            .map(
                constitution ->
                    new Owner.OfBody(constitution.body().id(), constitution.body().name())));
  }
}
