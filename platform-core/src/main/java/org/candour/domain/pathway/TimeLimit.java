package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.Limit;

/**
 * One time limit of a step. Missing a deadline is flagged, never refused; only planning or acting
 * too early is refused.
 *
 * @param target whether it is only a target, which is shown as passed but not as overdue
 * @param extension who may extend it; empty if it cannot be extended
 * @param onlyWhen the cases it applies to; empty means all
 */
public record TimeLimit(
    Rule rule,
    TimeLimitShape shape,
    boolean target,
    Optional<Extension> extension,
    Optional<Criterion> onlyWhen) {

  /** Creates a limit that applies to all cases. */
  public TimeLimit(Rule rule, TimeLimitShape shape, boolean target, Optional<Extension> extension) {
    this(rule, shape, target, extension, Optional.empty());
  }

  /** Returns everyone who may extend the limit, at any length. */
  public Stream<Owner> grantors() {
    return extension.stream().flatMap(Extension::chain).flatMap(allowed -> allowed.by().stream());
  }

  /**
   * The authority to extend a limit. Each extension gives a new date and a reason.
   *
   * @param upTo the maximum total extension, counted from the original deadline; empty if unlimited
   * @param beyond who may extend further, if any
   * @param times the maximum number of extensions; empty if unlimited
   */
  public record Extension(
      Rule rule,
      List<Owner> by,
      Optional<Limit> upTo,
      Optional<Extension> beyond,
      Optional<Integer> times) {
    public Extension {
      by = List.copyOf(by);
    }

    /**
     * Returns the authorities available after this many extensions. If only a count is set, the
     * next authority becomes available once the previous one has used it up.
     */
    public Stream<Extension> after(int given) {
      boolean usedUp = times.filter(maximum -> given >= maximum).isPresent();
      boolean waits = !usedUp && times.isPresent() && upTo.isEmpty();
      int left = times.map(maximum -> Math.max(0, given - maximum)).orElse(given);
      return Stream.concat(
          usedUp ? Stream.empty() : Stream.of(this),
          waits ? Stream.empty() : beyond.stream().flatMap(next -> next.after(left)));
    }

    /** Creates an authority with no limits. */
    public Extension(Rule rule, List<Owner> by) {
      this(rule, by, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns its maximum. An authority without one cannot give more than the next could. */
    public Optional<Limit> ceiling() {
      return upTo.or(() -> beyond.flatMap(Extension::ceiling));
    }

    /** Returns this authority followed by the higher ones. */
    public Stream<Extension> chain() {
      return Stream.concat(Stream.of(this), beyond.stream().flatMap(Extension::chain));
    }

    /** Returns the names of those who may extend, for display. */
    public String authorityNames() {
      return by.stream().map(Owner::name).collect(Collectors.joining(" or "));
    }
  }

  /** Returns whether it runs separately for each agency, from the request to that agency. */
  public boolean countsFromRequest() {
    for (DeadlineAnchor anchor : shape.anchors()) {
      if (anchor.parts().anyMatch(DeadlineAnchor.Request.class::isInstance)) {
        return true;
      }
    }
    return false;
  }
}
