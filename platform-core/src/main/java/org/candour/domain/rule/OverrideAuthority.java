package org.candour.domain.rule;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Restricts who may override a rule by giving a reason. Without it, any acting user may.
 *
 * @param posts the permitted posts, with their names; never empty
 */
public record OverrideAuthority(Map<String, String> posts) {
  public OverrideAuthority {
    posts = Collections.unmodifiableMap(new LinkedHashMap<>(posts));
    if (posts.isEmpty()) {
      throw new IllegalArgumentException("nobody may");
    }
  }

  /** Returns whether a user with these posts may override the rule. */
  public boolean by(Set<String> held) {
    return posts.keySet().stream().anyMatch(held::contains);
  }

  /** Returns the names of the permitted posts, for display. */
  public String displayText() {
    return String.join(" or the ", posts.values());
  }
}
