package org.candour.casework;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.command.Who;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Lists;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredFramework;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/** Queries for partnerships and a user's roles in them. */
public record PartnershipService(QueryRunner queries) {

  /** Returns the partnerships in which the person has a role today. */
  public List<Lists.Membership> of(PersonId person) {
    return queries.store().untilDone(tx -> tx.appointments().partnershipsOf(person)).stream()
        .flatMap(p -> queries.standing(new Who(p, person)).stream())
        .map(d -> new Lists.Membership(d.who().partnership().value(), d.framework().name()))
        .toList();
  }

  /** Returns the user's roles in a partnership today, or empty if they have none. */
  public Optional<Caller> caller(Who who) {
    return queries.read(who, Request::caller);
  }

  /**
   * Like {@link #caller}, but for a user who did not make the request, so no refusal is logged if
   * they have no role.
   */
  public Optional<Caller> standing(Who who) {
    return queries.standing(who);
  }

  /**
   * Returns the published versions of the partnership's framework, oldest first, excluding
   * withdrawn ones.
   */
  public List<StoredFramework> frameworks(Who who) {
    return queries.read(who, PartnershipService::frameworks).orElse(List.of());
  }

  private static List<StoredFramework> frameworks(Request request) {
    Store.Partnerships partnerships = request.tx().partnerships();
    Set<Integer> withdrawn = partnerships.withdrawn(request.partnership());
    return partnerships.frameworks(request.partnership()).stream()
        .filter(one -> !withdrawn.contains(one.version()))
        .toList();
  }

  /**
   * Backfills the access and subject projections for cases that were opened before those
   * projections existed.
   */
  public int deriveOpenings(PartnershipId partnership) {
    MissingOpenings missing =
        new MissingOpenings(queries.store().unhurried(), queries.policies(), queries.clock());
    return missing.deriveMissing(partnership) + missing.nameMissing(partnership);
  }
}
