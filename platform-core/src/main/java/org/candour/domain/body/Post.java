package org.candour.domain.body;

import java.util.Optional;
import java.util.Set;
import org.candour.domain.rule.Rule;

/**
 * An office that people hold for a period. Rules refer to posts, never to individuals.
 *
 * @param inEvery whether every agency must have its own holder, such as a single point of contact
 * @param perReview whether a step appoints its holder for one review only
 */
public record Post(
    String id,
    String name,
    Optional<String> agency,
    Set<String> tags,
    boolean inEvery,
    Eligibility eligibility,
    Optional<Rule> rule,
    boolean perReview) {
  /** Tag of the business unit's posts. */
  private static final String BUSINESS_UNIT = "business-unit";

  /** Tag of scrutineer posts. */
  private static final String SCRUTINEER = "scrutineer";

  private static final String INDEPENDENT_CHAIR = "independent-chair";

  public Post {
    tags = Set.copyOf(tags);
  }

  /** Creates a post with no rule and no eligibility conditions. */
  public Post(String id, String name, Optional<String> agency, Set<String> tags) {
    this(id, name, agency, tags, false, Eligibility.unrestricted(), Optional.empty(), false);
  }

  /** Returns whether the post belongs to the business unit, which runs the partnership. */
  public boolean inBusinessUnit() {
    return tags.contains(BUSINESS_UNIT);
  }

  public boolean independentChair() {
    return tags.contains(INDEPENDENT_CHAIR);
  }

  public boolean scrutineer() {
    return tags.contains(SCRUTINEER);
  }
}
