package org.candour.application.policy;

import java.util.List;
import java.util.Optional;
import org.candour.application.command.TenantUser;
import org.candour.application.request.QueryRunner;

/**
 * Provides the bundled templates to all members of a partnership, for comparing with its policy or
 * starting a draft.
 */
public record TemplateService(QueryRunner queries) {

  /** Returns all templates, starting with the one the policy was created from. */
  public List<TemplateView> all(TenantUser who) {
    return queries
        .read(who, request -> DraftQueries.of(request, queries.policies()).templates())
        .orElse(List.of());
  }

  public Optional<TemplateView> find(TenantUser who, String id) {
    return all(who).stream().filter(templateView -> templateView.id().equals(id)).findFirst();
  }
}
