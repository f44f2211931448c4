package org.candour.domain.learning;

import java.util.Optional;

/**
 * A subject that findings, recommendations and publications are filed under. Records hold the id,
 * so a theme can be renamed.
 *
 * @param retired whether it can no longer be chosen. It stays on what already has it
 * @param priority whether it is one of the partnership's priorities
 * @param countsAs the default theme that it is also listed and compared under
 */
public record Theme(
    String id, String name, boolean retired, boolean priority, Optional<String> countsAs) {
  /** Returns the id under which it is compared with other themes. */
  public String comparedAs() {
    return countsAs.orElse(id);
  }

  /**
   * Whether it says something about the person, such as the type of harm. A partnership's own theme
   * does, unless it counts as a default theme about practice.
   */
  public boolean describesPeople() {
    return !Themes.isAboutPractice(this);
  }

  Theme asRetired() {
    return new Theme(id, name, true, false, countsAs);
  }
}
