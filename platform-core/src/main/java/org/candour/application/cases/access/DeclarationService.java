package org.candour.application.cases.access;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.ReadKind;
import org.candour.engine.Engine;

/** Supplies what a user needs in order to declare their interests in a case. */
public record DeclarationService(QueryRunner queries) {
  /**
   * Returns the names of the subject and their family, and logs the access. There are none for a
   * user who is not a full reader. Empty if the user has no access to the case.
   */
  public Optional<List<String>> names(TenantUser user, String reference) {
    return queries.ofCase(
        user,
        ReadKind.CASE,
        reference,
        (request, opened) ->
            Optional.of(
                Engine.visibility(opened.caseFile(), opened.assessment(), request.person())
                    .namesForDeclaration()));
  }
}
