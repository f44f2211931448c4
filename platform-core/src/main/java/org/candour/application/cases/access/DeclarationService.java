package org.candour.application.cases.access;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.ReadKind;
import org.candour.engine.Engine;
import org.candour.engine.access.CaseVisibilityFilter;

/** Supplies what a user needs in order to declare their interests in a case. */
public record DeclarationService(QueryRunner queries) {
  /**
   * What a user is shown before they declare.
   *
   * @param names the subject and their family; none unless the user reads a review or is asked for
   *     a return
   * @param onlySuppliesInformation whether they are asked for a return and take no other part
   */
  public record Briefing(List<String> names, boolean onlySuppliesInformation) {}

  /** Returns the briefing, and logs the access. Empty if the user has no access to the case. */
  public Optional<Briefing> briefing(TenantUser user, String reference) {
    return queries.ofCase(
        user,
        ReadKind.CASE,
        reference,
        (request, opened) -> {
          CaseVisibilityFilter visibility =
              Engine.visibility(opened.caseFile(), opened.assessment(), request.person());
          return Optional.of(
              new Briefing(visibility.namesForDeclaration(), visibility.onlySuppliesInformation()));
        });
  }
}
