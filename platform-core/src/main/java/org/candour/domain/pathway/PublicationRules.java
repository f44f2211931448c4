package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.Limit;

/**
 * What a duty publishes, and on what terms. Publishing a release completes the duty.
 *
 * @param toEveryAgency whether it goes to the agencies, which confirm that they have shared it,
 *     instead of the public
 * @param document the question that holds the document, whose signed-off version is released
 * @param withheldIf the outcomes and coded answers of the review under which the document itself is
 *     not published
 * @param staysFor how long a release must stay public, unless it is withdrawn urgently
 * @param rule the rule behind {@code staysFor}
 */
public record PublicationRules(
    ReleaseKind kind,
    boolean toEveryAgency,
    Optional<String> document,
    List<String> withheldIf,
    boolean namesReviewer,
    Optional<Limit> staysFor,
    Rule rule) {
  public PublicationRules {
    withheldIf = List.copyOf(withheldIf);
  }

  /** Returns the rules of a step that publishes, or empty for any other step. */
  public static Optional<PublicationRules> of(Step step) {
    return step instanceof Step.Obligation duty ? duty.publishes() : Optional.empty();
  }
}
