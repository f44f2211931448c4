package org.candour.domain.body;

import java.util.Optional;
import java.util.Set;

/**
 * An organisation in the partnership.
 *
 * <p>Rules refer to agency tags so that they survive reorganisations: a rule for the "health
 * partner" applies to whichever agency has that tag on the day.
 *
 * @param follows the predecessor agency whose duties this one took over, if any
 */
public record Agency(String id, String name, Set<String> tags, Optional<String> follows) {
  public Agency {
    tags = Set.copyOf(tags);
  }
}
