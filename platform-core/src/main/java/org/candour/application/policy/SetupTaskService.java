package org.candour.application.policy;

import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.admin.ProvisioningRepository;
import org.candour.proof.ByteString;

/** Tracks the choices that a policy leaves to its partnership, for the business unit. */
public record SetupTaskService(QueryRunner queries) {

  /** Returns empty unless the caller is in the business unit. */
  public Optional<SetupTaskState> of(TenantUser user) {
    return queries.find(user, SetupTaskService::load);
  }

  /**
   * Like {@link #of}, within a request, but empty unless the partnership started from a template.
   */
  public static Optional<SetupTaskState> begun(RequestContext request) {
    ProvisioningRepository repository = request.repository(ProvisioningRepository.class);
    return request.caller().canEditPolicy()
            && repository.template(request.partnership()).isPresent()
        ? Optional.of(new SetupTaskState(true, repository.reviewedSentences(request.partnership())))
        : Optional.empty();
  }

  private static Optional<SetupTaskState> load(RequestContext request) {
    ProvisioningRepository repository = request.repository(ProvisioningRepository.class);
    return request.caller().canEditPolicy()
        ? Optional.of(
            new SetupTaskState(
                repository.template(request.partnership()).isPresent(),
                repository.reviewedSentences(request.partnership())))
        : Optional.empty();
  }

  /**
   * Dismisses a setup task, leaving the policy as it is. Returns false if the caller lacks
   * permission or the partnership is closed.
   */
  public boolean dismiss(TenantUser user, ByteString sentence) {
    return queries
        .read(
            user,
            request -> {
              boolean allowed = request.caller().canEditPolicy() && !request.caller().closed();
              if (allowed) {
                request
                    .repository(ProvisioningRepository.class)
                    .markReviewed(request.partnership(), sentence, request.person(), request.now());
              }
              return allowed;
            })
        .orElse(false);
  }
}
