package org.candour.config.review;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.application.policy.casemigration.LiveCaseEffects;
import org.candour.config.repair.ExampleRepair;
import org.candour.proof.ByteString;

/** Compares a draft with its base version, and tries it on its examples and on live cases. */
@ApplicationScoped
public class DraftReviewService {

  @Inject VersionService versionService;
  @Inject DryRunService dryRunService;

  /**
   * Compares a proposed version with the one that it amends; empty unless both have a valid text.
   */
  public Optional<DraftComparison> compare(TenantUser user, VersionView version) {
    return version.policy().flatMap(policy -> compare(user, version.basedOn(), policy));
  }

  /** Compares a text with the version that it amends; empty while it has errors. */
  public Optional<DraftComparison> compare(TenantUser user, int baseVersion, PolicyText policy) {
    return versionService
        .find(user, baseVersion)
        .flatMap(VersionView::policy)
        .flatMap(base -> DraftComparison.of(base.text(), policy.text()));
  }

  /** Returns a draft with its examples brought into line with its rules. */
  public PolicyText withExamplesRepaired(TenantUser user, PolicyText policy) {
    return ExampleRepair.of(policy, versionService.firstEffectiveDate(user));
  }

  /** Returns the effect of the newest revision on live cases. */
  public Optional<LiveCaseEffects> effects(TenantUser user, DraftView draft) {
    return dryRunService.preview(
        user, DryRunService.draft(draft.draft().id()), ByteString.utf8(draft.policy().text()));
  }
}
