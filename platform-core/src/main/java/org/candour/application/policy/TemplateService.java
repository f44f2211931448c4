package org.candour.application.policy;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;

/**
 * Provides the bundled templates to all members of a partnership, for comparing with its policy or
 * starting a draft.
 */
public record TemplateService(QueryRunner queries) {

  /** Returns all templates, starting with the one the policy was created from. */
  public List<TemplateView> all(TenantUser user) {
    return queries
        .read(user, request -> DraftQueries.of(request, queries.cache()).templates())
        .orElse(List.of());
  }

  public Optional<TemplateView> find(TenantUser user, String id) {
    return all(user).stream().filter(templateView -> templateView.id().equals(id)).findFirst();
  }
}
