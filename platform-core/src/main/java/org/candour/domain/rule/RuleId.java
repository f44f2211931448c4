package org.candour.domain.rule;

/**
 * The id of a rule in a partnership's framework, such as {@code NS-H-06}. Its meaning is stable
 * across versions.
 */
public record RuleId(String value) implements Comparable<RuleId> {
  public RuleId {
    if (value.isBlank()) {
      throw new IllegalArgumentException("a rule id says something");
    }
  }

  @Override
  public int compareTo(RuleId other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
