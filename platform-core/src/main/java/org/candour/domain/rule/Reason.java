package org.candour.domain.rule;

import java.util.Optional;

/**
 * One reason why something was refused, flagged or found. A refusal always lists all its reasons.
 *
 * @param message the message for the user
 * @param remedy what the user can do next
 * @param rule the partnership's rule behind it, if any
 * @param field the input field it concerns, if any
 * @param allowableIn the reference of the case in which the user can allow the refused words, if
 *     any
 */
public record Reason(
    Kind kind,
    String message,
    Optional<String> remedy,
    Optional<Rule> rule,
    Optional<String> field,
    Optional<String> allowableIn) {

  public Reason(
      Kind kind,
      String message,
      Optional<String> remedy,
      Optional<Rule> rule,
      Optional<String> field) {
    this(kind, message, remedy, rule, field, Optional.empty());
  }

  /** The kind of reason. Only {@link #RULE} reasons let a report through, flagged as a breach. */
  public enum Kind {
    /** A rule of the partnership's framework. */
    RULE,
    /** The user's appointments do not permit the action. */
    AUTHORITY,
    /** It contradicts the journal, such as an unknown id or an action in the future. */
    INTEGRITY,
    /** A field is missing or malformed. */
    INPUT,
    /** The data has changed since the user loaded the page. */
    STALE
  }

  /** Creates a reason based on a rule. */
  public static Reason of(Rule rule, String message) {
    return new Reason(Kind.RULE, message, Optional.empty(), Optional.of(rule), Optional.empty());
  }

  /** Creates a reason based on a rule, for one field. */
  public static Reason of(Rule rule, String field, String message) {
    return new Reason(Kind.RULE, message, Optional.empty(), Optional.of(rule), Optional.of(field));
  }

  /** Creates a reason for missing or malformed input. */
  public static Reason input(String field, String message) {
    return new Reason(Kind.INPUT, message, Optional.empty(), Optional.empty(), Optional.of(field));
  }

  /** Creates a reason for input that contradicts the journal. */
  public static Reason integrity(String field, String message) {
    return new Reason(
        Kind.INTEGRITY, message, Optional.empty(), Optional.empty(), Optional.of(field));
  }

  /** Creates a reason for a missing permission. */
  public static Reason authority(String message) {
    return new Reason(
        Kind.AUTHORITY, message, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Returns a copy with this remedy. */
  public Reason withRemedy(String whatToDo) {
    return new Reason(kind, message, Optional.of(whatToDo), rule, field, allowableIn);
  }

  /** Returns a copy for this input field. */
  public Reason about(String input) {
    return new Reason(kind, message, remedy, rule, Optional.of(input), allowableIn);
  }

  /** Returns a copy that cites this rule. */
  public Reason withRule(Rule rule) {
    return new Reason(kind, message, remedy, Optional.of(rule), field, allowableIn);
  }
}
