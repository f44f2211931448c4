package org.candour.deploy.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;

/**
 * The people who read the figures. They can open different cases, but must be given the same
 * totals.
 */
final class Readers {
  private final World world;
  private final Set<String> declared = new HashSet<>();
  private Optional<PersonId> conflicted = Optional.empty();

  Readers(World world) {
    this.world = world;
  }

  /**
   * Returns the manager, a colleague with a conflict in every case, a scrutineer, a chair and a
   * member.
   */
  List<TenantUser> all() {
    return Stream.concat(
            Stream.of(world.manager(), withConflicts()),
            Stream.of(
                    scrutineer(),
                    first(caller -> caller.role() == PrimaryRole.CHAIR),
                    first(caller -> caller.role() == PrimaryRole.MEMBER))
                .flatMap(Optional::stream))
        .toList();
  }

  Optional<TenantUser> scrutineer() {
    return first(Caller::scrutinises);
  }

  private Optional<TenantUser> first(Predicate<Caller> wanted) {
    return world.cast().everyone().stream()
        .map(world.cast()::user)
        .filter(user -> world.services().queries().resolveCaller(user).filter(wanted).isPresent())
        .findFirst();
  }

  private TenantUser withConflicts() {
    PersonId person = conflicted.orElseGet(world.cast()::addUnitReader);
    conflicted = Optional.of(person);
    for (String reference : world.tally().cases()) {
      // Two simulated cases can be about one person, and the conflict then carries over.
      if (declared.add(reference)
          && !AccessEngine.access(CaseState.read(world, reference).file())
              .conflicts()
              .containsKey(person)) {
        new AccessChanges(Scene.of(world, reference)).declareConflict(person);
      }
    }
    return world.cast().user(person);
  }
}
