package org.candour.domain.form;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion.AgeAt;
import org.candour.domain.criteria.Facts;

/**
 * A constraint that the date of one fact is not before that of another.
 *
 * @param certain whether the framework states it explicitly. If it is only inferred from an age
 *     test, the reverse order may be correct, as when a child was harmed before birth
 */
public record DateOrderConstraint(Field earlier, Field later, boolean certain) {

  /** Collects the constraints that a framework's facts declare and that its age tests imply. */
  public static Stream<DateOrderConstraint> of(Map<String, Field> facts, Stream<AgeAt> ages) {
    return Stream.concat(
            facts.values().stream()
                .flatMap(
                    later -> later.notBefore().stream().map(e -> of(facts, e, later.id(), true))),
            ages.map(age -> of(facts, age.born(), age.on(), false)))
        .flatMap(Optional::stream)
        .distinct();
  }

  private static Optional<DateOrderConstraint> of(
      Map<String, Field> facts, String earlier, String later, boolean certain) {
    return facts.containsKey(earlier) && facts.containsKey(later)
        ? Optional.of(new DateOrderConstraint(facts.get(earlier), facts.get(later), certain))
        : Optional.empty();
  }

  public boolean involves(String fact) {
    return earlier.id().equals(fact) || later.id().equals(fact);
  }

  /**
   * Returns whether the facts violate the constraint for every possible reading of partial dates.
   */
  public boolean isViolatedBy(Facts facts) {
    return facts
        .of(later.id())
        .knownDay()
        .flatMap(day -> facts.of(earlier.id()).knownDay().map(day::isBefore))
        .orElse(false);
  }

  /**
   * Returns the error message. It omits the dates because it may be stored permanently as a flag.
   */
  public String message() {
    return "“" + later.label() + "” cannot be before “" + earlier.label() + "”.";
  }
}
