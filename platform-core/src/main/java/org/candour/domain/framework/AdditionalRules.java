package org.candour.domain.framework;

import java.util.List;

/**
 * The additional rules cited by a framework section that carries more than one.
 *
 * @param path the section's path in the document
 * @param rule the id of its main rule
 * @param others the ids of its other rules
 */
public record AdditionalRules(String path, String rule, List<String> others) {
  public AdditionalRules {
    others = List.copyOf(others);
  }

  /** Returns whether the section is at or below this path. */
  public boolean within(String parentPath) {
    return path.equals(parentPath) || path.startsWith(parentPath + ".");
  }
}
