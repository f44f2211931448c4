package org.candour.engine.ruling;

import java.util.Optional;
import java.util.Set;
import org.candour.journal.Basis;
import org.candour.rule.Rule;
import org.candour.tenancy.PersonId;

/**
 * The circumstances of a proposal that decide which rules can be overridden: act or report, the
 * stated reason and the caller's posts.
 *
 * @param posts the caller's current posts
 * @param tells whether the business unit is reporting what others did
 */
public record Asking(Basis basis, Optional<String> why, Set<String> posts, boolean tells) {

  /** Creates the context of a proposal's caller. */
  public static Asking of(Proposal proposal, Authority authority) {
    PersonId person = proposal.by().person();
    return new Asking(
        proposal.basis(),
        proposal.why(),
        authority.postsOf(person),
        proposal.basis() == Basis.REPORT && authority.runs(person));
  }

  /** Creates a context with no posts, which cannot override rules reserved for particular posts. */
  public static Asking ofNobody(Optional<String> why) {
    return new Asking(Basis.ACT, why, Set.of(), false);
  }

  /**
   * Returns a copy treated as an act, so that a breach is refused rather than recorded. It still
   * counts as the business unit's report.
   */
  public Asking asAct() {
    return new Asking(Basis.ACT, why, posts, tells);
  }

  boolean saysWhy() {
    return !why.orElse("").isBlank();
  }

  /**
   * Returns whether the caller may override the rule by giving a reason. The business unit may
   * report that an authorised person did so, and should name them in the reason.
   */
  boolean mayGoPast(Rule rule) {
    return rule.setAside().map(by -> by.by(posts) || tells).orElse(true);
  }
}
