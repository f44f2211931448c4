package org.candour.config.tree;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * The address of a node in a policy or its examples, such as {@code
 * reviews.rapid.steps.meet.limits[0]}.
 *
 * @param text the path as it is written in URLs, errors and edits; empty for the root
 */
public record PolicyPath(String text) {

  public static final PolicyPath ROOT = new PolicyPath("");

  private static final Pattern PATHWAY = Pattern.compile("reviews\\.[^.]+|case duties");
  private static final Pattern STEP_LIST =
      Pattern.compile("(?:reviews\\.([^.]+)\\.steps|case duties)");
  private static final Pattern STEP = Pattern.compile(STEP_LIST.pattern() + "\\.([^.\\[]+)");
  private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

  public static PolicyPath of(String text) {
    return new PolicyPath(text);
  }

  public static PolicyPath ofStep(ReviewType review, String step) {
    return of(review.isOfCase() ? "case duties" : "reviews." + review.id() + ".steps").child(step);
  }

  public boolean isRoot() {
    return text.isEmpty();
  }

  public PolicyPath child(String key) {
    return of(isRoot() ? key : text + "." + key);
  }

  public PolicyPath item(int index) {
    return of(text + "[" + index + "]");
  }

  /** Returns the enclosing mapping or list. The root is its own parent. */
  public PolicyPath parent() {
    int cut = Math.max(text.lastIndexOf('.'), text.endsWith("]") ? text.lastIndexOf('[') : -1);
    return cut < 0 ? ROOT : of(text.substring(0, cut));
  }

  /** Returns the last segment: a key, or an index such as {@code [0]}. */
  public String key() {
    String last = text.substring(parent().text.length());
    return last.startsWith(".") ? last.substring(1) : last;
  }

  /** Returns whether this is the given key of a section other than the root. */
  public boolean endsWith(String key) {
    return text.endsWith(key) && text.startsWith(".", text.length() - key.length() - 1);
  }

  /** Returns the keys and indexes, such as "limits" and "[0]". */
  public List<String> segments() {
    return isRoot() ? List.of() : List.of(text.replace("[", ".[").split("\\.", -1));
  }

  /** Returns this path and those around it, innermost first and without the root. */
  public List<PolicyPath> ancestry() {
    return Stream.iterate(this, path -> !path.isRoot(), PolicyPath::parent).toList();
  }

  public PolicyPath withoutIndexes() {
    return of(INDEX.matcher(text).replaceAll(""));
  }

  /** Returns the list if this is one of its items, and otherwise this path. */
  public PolicyPath withoutLastIndex() {
    return text.endsWith("]") ? parent() : this;
  }

  /** Returns whether this lies inside a section. The root does not count as a section. */
  public boolean isBelow(PolicyPath section) {
    int end = section.text.length();
    return text.startsWith(section.text)
        && (text.startsWith(".", end) || text.startsWith("[", end));
  }

  /** Returns whether this is a section or lies inside it. */
  public boolean isWithin(PolicyPath section) {
    return equals(section) || isBelow(section);
  }

  public boolean isWithin(String section) {
    return isWithin(of(section));
  }

  /** Returns whether this is a review type or the case duties. */
  public boolean isPathway() {
    return PATHWAY.matcher(text).matches();
  }

  /** Returns whether this is the given key of a review type, such as its referral. */
  public boolean isReviewKey(String key) {
    return endsWith(key) && isWithin("reviews") && parent().isPathway();
  }

  /** Returns whether this is the mapping that holds a pathway's steps. */
  public boolean isStepList() {
    return STEP_LIST.matcher(text).matches();
  }

  public boolean isStep() {
    // Callers ask this of every path in a policy, and few get as far as the pattern.
    PolicyPath list = parent();
    return (list.endsWith("steps") || list.text.equals("case duties"))
        && STEP.matcher(text).matches();
  }

  /** Returns the pathway of the step that contains this path. */
  public Optional<ReviewType> pathwayIn(Framework framework) {
    Matcher step = STEP.matcher(text);
    return step.lookingAt()
        ? framework.pathway(Objects.requireNonNullElse(step.group(1), ReviewType.OF_CASE))
        : Optional.empty();
  }

  /** Returns the step that contains this path. */
  public Optional<Step> stepIn(Framework framework) {
    Matcher step = STEP.matcher(text);
    return step.lookingAt()
        ? pathwayIn(framework).flatMap(review -> review.step(step.group(2)))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return text;
  }
}
