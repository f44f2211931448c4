package org.candour.application.policy;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.policytext.BundledUpdate;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.common.store.policy.PolicyText;

/**
 * Offers a newer bundled version of a partnership's framework to those who may see drafts.
 *
 * <p>An upgrade never publishes a version: the policy is the partnership's own. The business unit
 * takes the offer as a draft, which needs the same approval as any other.
 */
public record PolicyUpdateService(QueryRunner queries) {
  /**
   * What taking the newer bundled version would do.
   *
   * @param basedOn the partnership's version that the draft would change
   * @param current the text of that version
   */
  public record Offer(
      int basedOn, PolicyText current, BundledUpdate update, List<ChangedSentence> changes) {
    public Offer {
      changes = List.copyOf(changes);
    }
  }

  /** Whether there is an offer. This compares texts without parsing them, so it is cheap. */
  public boolean isAvailable(TenantUser user) {
    return outdated(user).isPresent();
  }

  /** The offer with its differences, which are worked out outside the transaction. */
  public Optional<Offer> offer(TenantUser user) {
    PolicyTextService texts = queries.cache().texts();
    return outdated(user)
        .map(
            outdated -> {
              PolicyText current = outdated.policy();
              BundledUpdate update =
                  texts.bundledUpdate(user.partnership(), outdated.origin(), current);
              return new Offer(
                  outdated.version(),
                  current,
                  update,
                  texts.changed(current.text(), update.merged().text()));
            });
  }

  private Optional<OutdatedPolicy> outdated(TenantUser user) {
    return queries.find(
        user,
        request ->
            Optional.of(DraftQueries.of(request, queries.cache()))
                .filter(DraftQueries::canSeeDrafts)
                .flatMap(OutdatedPolicy::of));
  }
}
