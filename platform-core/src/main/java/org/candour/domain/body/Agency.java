package org.candour.domain.body;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A party that can refer a case, be asked for a return and own actions: an agency of the framework,
 * or a named {@link Organisation} under one.
 *
 * <p>Rules refer to agency tags so that they survive reorganisations: a rule for the "health
 * partner" applies to whichever agency has that tag on the day.
 *
 * @param follows the predecessor agency whose duties this one took over, if any
 * @param parent for a named organisation, the id of the framework's agency that it is listed under
 * @param tookOver the names of the former agencies that merged into it, by id
 */
public record Agency(
    String id,
    String name,
    Set<String> tags,
    Optional<String> follows,
    Optional<String> parent,
    Map<String, String> tookOver) {
  private static final String OUTSIDE_PARTNERSHIP = "outside-partnership";

  public Agency {
    tags = Set.copyOf(tags);
    tookOver = Collections.unmodifiableMap(new LinkedHashMap<>(tookOver));
  }

  /** Creates an agency or organisation into which no other has merged. */
  public Agency(
      String id, String name, Set<String> tags, Optional<String> follows, Optional<String> parent) {
    this(id, name, tags, follows, parent, Map.of());
  }

  /** Creates an agency of the framework. */
  public Agency(String id, String name, Set<String> tags, Optional<String> follows) {
    this(id, name, tags, follows, Optional.empty());
  }

  /** Returns whether it comes from the partnership's directory rather than its framework. */
  public boolean isOrganisation() {
    return parent.isPresent();
  }

  /** Returns whether it stands for neighbours, who take part only when they are named. */
  public boolean isOutsidePartnership() {
    return tags.contains(OUTSIDE_PARTNERSHIP);
  }
}
