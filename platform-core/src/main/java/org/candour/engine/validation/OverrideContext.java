package org.candour.engine.validation;

import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PersonId;

/**
 * The circumstances of a proposal that decide which rules can be overridden: act or report, the
 * stated reason and the caller's posts.
 *
 * @param posts the caller's current posts
 * @param tells whether the business unit is reporting what others did
 */
public record OverrideContext(
    EntryBasis basis, Optional<String> why, Set<String> posts, boolean tells) {

  /** Creates the context of a proposal's caller. */
  public static OverrideContext of(Proposal proposal, Authority authority) {
    PersonId person = proposal.by().person();
    return new OverrideContext(
        proposal.basis(),
        proposal.why(),
        authority.postsOf(person),
        proposal.basis() == EntryBasis.REPORT && authority.isBusinessUnit(person));
  }

  /** Creates a context with no posts, which cannot override rules reserved for particular posts. */
  public static OverrideContext anonymous(Optional<String> why) {
    return new OverrideContext(EntryBasis.ACT, why, Set.of(), false);
  }

  /**
   * Returns a copy treated as an act, so that a breach is refused rather than recorded. It still
   * counts as the business unit's report.
   */
  public OverrideContext asAct() {
    return new OverrideContext(EntryBasis.ACT, why, posts, tells);
  }

  boolean hasReason() {
    return !why.orElse("").isBlank();
  }

  /**
   * Returns whether the caller may override the rule by giving a reason. The business unit may
   * report that an authorised person did so, and should name them in the reason.
   */
  boolean canOverride(Rule rule) {
    return rule.setAside().map(by -> by.by(posts) || tells).orElse(true);
  }
}
