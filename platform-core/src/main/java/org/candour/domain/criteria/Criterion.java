package org.candour.domain.criteria;

import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.time.PartialDate;

/**
 * A condition over the facts of a case. Evaluation reports on each sub-condition and is advisory:
 * people make the decision.
 */
public sealed interface Criterion {
  /**
   * Evaluates this criterion for one subject at a time, so that their facts are never mixed. It is
   * met if any of them meets it, and otherwise unknown if it is unknown for any.
   */
  default Finding evaluate(Facts facts) {
    if (!facts.hasSeveralSubjects()) {
      return evaluateOne(facts);
    }
    List<Finding> findings = facts.bySubject().values().stream().map(this::evaluateOne).toList();
    Answer answer = KleeneLogic.any(findings);
    return findings.stream()
        .filter(finding -> finding.answer() == answer)
        .findFirst()
        .orElseThrow();
  }

  /** Evaluates this criterion against the facts of one subject. */
  Finding evaluateOne(Facts facts);

  /** Returns the ids of the facts that it reads. */
  default Stream<String> factIds() {
    return subConditions().stream().flatMap(Criterion::factIds);
  }

  /** Returns the steps whose outcome it depends on. */
  default Stream<String> steps() {
    return subConditions().stream().flatMap(Criterion::steps);
  }

  /** Returns the figures that it reads. */
  default Stream<RecordFigure> figures() {
    return subConditions().stream().flatMap(Criterion::figures);
  }

  /** Returns its sub-conditions; none for a leaf. */
  default List<Criterion> subConditions() {
    return List.of();
  }

  /** Returns the age conditions within it. Each names a date-of-birth fact and a later date. */
  default Stream<AgeAt> ages() {
    return subConditions().stream().flatMap(Criterion::ages);
  }

  /**
   * Returns whether it depends on a lawfully erased fact, which must not count against anything.
   */
  default boolean readsErased(Facts facts) {
    return factIds().anyMatch(id -> facts.of(id) instanceof Value.Erased);
  }

  /** Describes the criterion and its sub-conditions for readers of the policy. */
  RuleDescription describe(Vocabulary vocabulary);

  /** True if all sub-conditions are true. */
  record All(List<Criterion> of) implements Criterion {
    public All {
      of = List.copyOf(of);
    }

    @Override
    public List<Criterion> subConditions() {
      return of;
    }

    @Override
    public Finding evaluateOne(Facts facts) {
      List<Finding> parts = of.stream().map(c -> c.evaluate(facts)).toList();
      return new Finding("all of these", KleeneLogic.all(parts), parts);
    }

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      return describeCompound("all of these", of, vocabulary);
    }
  }

  /** True if at least one sub-condition is true. */
  record Any(List<Criterion> of) implements Criterion {
    public Any {
      of = List.copyOf(of);
    }

    @Override
    public List<Criterion> subConditions() {
      return of;
    }

    @Override
    public Finding evaluateOne(Facts facts) {
      List<Finding> parts = of.stream().map(c -> c.evaluate(facts)).toList();
      return new Finding("any of these", KleeneLogic.any(parts), parts);
    }

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      return describeCompound("any of these", of, vocabulary);
    }
  }

  /** True if no sub-condition is true. */
  record None(List<Criterion> of) implements Criterion {
    public None {
      of = List.copyOf(of);
    }

    @Override
    public List<Criterion> subConditions() {
      return of;
    }

    @Override
    public Finding evaluateOne(Facts facts) {
      List<Finding> parts = of.stream().map(c -> c.evaluate(facts)).toList();
      return new Finding(Finding.NONE, KleeneLogic.any(parts).not(), parts);
    }

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      return describeCompound("none of these", of, vocabulary);
    }
  }

  /**
   * Supplies a default while a criterion is unknown, so that a case is not held up by a fact that
   * cannot yet be established.
   */
  record Presumed(Criterion of, Answer meanwhile) implements Criterion {
    @Override
    public List<Criterion> subConditions() {
      return List.of(of);
    }

    @Override
    public Finding evaluateOne(Facts facts) {
      Finding found = of.evaluate(facts);
      return found.answer() == Answer.NOT_KNOWN
          ? new Finding(found.says(), meanwhile, List.of())
          : found;
    }

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      RuleDescription ruleDescription = of.describe(vocabulary);
      String counts = meanwhile == Answer.YES ? "counts as met" : "counts as not met";
      return new RuleDescription(
          ruleDescription.message() + " (until it is known, this " + counts + ")",
          ruleDescription.parts());
    }
  }

  /** True if at least {@code atLeast} sub-conditions are true. */
  record Count(int atLeast, List<Criterion> of) implements Criterion {
    public Count {
      of = List.copyOf(of);
    }

    @Override
    public List<Criterion> subConditions() {
      return of;
    }

    @Override
    public Finding evaluateOne(Facts facts) {
      List<Finding> parts = of.stream().map(c -> c.evaluate(facts)).toList();
      return new Finding(
          "at least " + atLeast + " of these", KleeneLogic.atLeast(atLeast, parts), parts);
    }

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      return describeCompound("at least " + atLeast + " of these", of, vocabulary);
    }
  }

  /**
   * True if a fact has one of the given values. A yes-or-no fact matches {@code yes} or {@code no}.
   *
   * @param label a description of the fact and the condition
   */
  record FactIs(String fact, Set<String> oneOf, String label) implements Criterion {
    public FactIs {
      oneOf = Set.copyOf(oneOf);
    }

    @Override
    public Finding evaluateOne(Facts facts) {
      return new Finding(label, answer(facts.of(fact)), List.of());
    }

    private Answer answer(Value value) {
      if (value instanceof Value.YesNo yesNo) {
        return Answer.of(oneOf.contains(yesNo.yes() ? "yes" : "no"));
      }
      return value instanceof Value.Choice choice
          ? Answer.of(oneOf.contains(choice.option()))
          : Answer.NOT_KNOWN;
    }

    @Override
    public Stream<String> factIds() {
      return Stream.of(fact);
    }

    /** Always names the fact and its values, preceded by the custom label if there is one. */
    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      String condition = vocabulary.describeCondition(fact, oneOf);
      return RuleDescription.of(
          label.startsWith(vocabulary.nameOf(fact)) ? condition : label + " (" + condition + ")");
    }
  }

  /**
   * Compares a numeric fact with a constant or with another fact.
   *
   * @param other the fact to compare with; if empty, {@code than} is used
   */
  record NumberIs(String fact, Operator how, long than, Optional<String> other, String label)
      implements Criterion {
    /** The comparison operator. */
    public enum Operator {
      MORE_THAN("more than"),
      AT_LEAST("at least"),
      LESS_THAN("less than");

      private final String text;

      Operator(String text) {
        this.text = text;
      }

      boolean holds(long value, long bound) {
        return switch (this) {
          case MORE_THAN -> value > bound;
          case AT_LEAST -> value >= bound;
          case LESS_THAN -> value < bound;
        };
      }
    }

    @Override
    public Finding evaluateOne(Facts facts) {
      Optional<Long> actual = number(facts, fact);
      Optional<Long> bound = other.map(id -> number(facts, id)).orElse(Optional.of(than));
      Answer answer =
          actual
              .flatMap(value -> bound.map(later -> Answer.of(how.holds(value, later))))
              .orElse(Answer.NOT_KNOWN);
      return new Finding(label, answer, List.of());
    }

    private static Optional<Long> number(Facts facts, String fact) {
      return facts.of(fact) instanceof Value.Whole whole
          ? Optional.of(whole.amount())
          : Optional.empty();
    }

    @Override
    public Stream<String> factIds() {
      return Stream.concat(Stream.of(fact), other.stream());
    }

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      String bound = other.map(vocabulary::nameOf).orElse(Long.toString(than));
      String condition = vocabulary.nameOf(fact) + " is " + how.text + " " + bound;
      return RuleDescription.of(
          label.equals(condition) ? condition : label + " (" + condition + ")");
    }
  }

  /**
   * Compares a figure with a constant or with another figure. A figure that has no value, such as a
   * budget that was never set, meets no test, so nothing waits for it.
   *
   * @param other the figure to compare with; if empty, {@code than} is used
   */
  record FigureIs(
      RecordFigure figure,
      NumberIs.Operator how,
      long than,
      Optional<RecordFigure> other,
      Optional<String> label)
      implements Criterion {
    @Override
    public Finding evaluateOne(Facts facts) {
      String message = label.orElseGet(this::condition);
      // Figures are supplied only for a review in a case, not when a policy is checked.
      if (facts.recordedValue(figure.fact()).isEmpty()) {
        return new Finding(message, Answer.NOT_KNOWN, List.of());
      }
      Optional<Long> bound =
          other.map(that -> NumberIs.number(facts, that.fact())).orElse(Optional.of(than));
      boolean holds =
          NumberIs.number(facts, figure.fact())
              .flatMap(value -> bound.map(limit -> how.holds(value, limit)))
              .orElse(false);
      return new Finding(message, Answer.of(holds), List.of());
    }

    private String condition() {
      String bound = other.map(RecordFigure::displayText).orElseGet(() -> figure.format(than));
      return figure.displayText() + " is " + how.text + " " + bound;
    }

    @Override
    public Stream<RecordFigure> figures() {
      return Stream.concat(Stream.of(figure), other.stream());
    }

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      return RuleDescription.of(
          label.map(text -> text + " (" + condition() + ")").orElse(condition()));
    }
  }

  /**
   * True if one date is at most a given period before another, as in "worked with the family within
   * 24 months".
   *
   * @param before the fact that holds the later date
   */
  record NotLongBefore(String fact, int count, ChronoUnit unit, String before, String label)
      implements Criterion {

    /** Partial dates give a definite answer only if every possible date gives the same one. */
    @Override
    public Finding evaluateOne(Facts facts) {
      Optional<PartialDate> first = facts.of(fact).knownDay();
      Optional<PartialDate> second = facts.of(before).knownDay();
      Answer answer =
          first
              .flatMap(earlier -> second.map(later -> answer(earlier, later)))
              .orElse(Answer.NOT_KNOWN);
      return new Finding(label, answer, List.of());
    }

    private Answer answer(PartialDate earlier, PartialDate later) {
      boolean certain =
          !earlier.last().isAfter(later.first())
              && !earlier.first().isBefore(later.last().minus(count, unit));
      boolean impossible =
          earlier.first().isAfter(later.last())
              || earlier.last().isBefore(later.first().minus(count, unit));
      if (certain) {
        return Answer.YES;
      }
      if (impossible) {
        return Answer.NO;
      }
      return Answer.NOT_KNOWN;
    }

    @Override
    public Stream<String> factIds() {
      return Stream.of(fact, before);
    }

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      String condition =
          "“"
              + vocabulary.nameOf(fact)
              + "” is no more than "
              + formatPeriod(count, unit)
              + " before “"
              + vocabulary.nameOf(before)
              + "”";
      return RuleDescription.of(
          label.equals(condition) ? condition : label + " (" + condition + ")");
    }

    /** Formats a period, such as "24 months". */
    public static String formatPeriod(int count, ChronoUnit unit) {
      String singular = unit.toString().toLowerCase(Locale.UK).replaceFirst("s$", "");
      return Plural.count(count, singular);
    }
  }

  /**
   * True if a step of the same review had one of the given outcomes.
   *
   * @param oneOf the outcomes; empty for any outcome
   */
  record CameTo(String step, Set<String> oneOf, String label) implements Criterion {
    /** The outcome recorded for a step that is not required in this case. */
    public static final String NOT_ASKED = "not asked";

    public CameTo {
      oneOf = Set.copyOf(oneOf);
    }

    /**
     * Returns the key of a step's outcome among the facts. It cannot collide with a real fact id.
     */
    public static String fact(String step) {
      return "step: " + step;
    }

    @Override
    public Finding evaluateOne(Facts facts) {
      Answer answer =
          facts.of(fact(step)) instanceof Value.Choice came
              ? Answer.of(
                  !came.option().equals(NOT_ASKED)
                      && (oneOf.isEmpty() || oneOf.contains(came.option())))
              : Answer.NOT_KNOWN;
      return new Finding(label, answer, List.of());
    }

    @Override
    public Stream<String> steps() {
      return Stream.of(step);
    }

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      return RuleDescription.of(label);
    }
  }

  /**
   * Tests age in completed years on the date of another fact. "Up to 24" is {@code under 25}: it
   * ends on the 25th birthday.
   *
   * @param from the minimum age, inclusive
   * @param under the upper age limit, exclusive
   */
  record AgeAt(String born, String on, int from, int under, String label) implements Criterion {
    /** An impossible age, used as the limit to mean that there is no upper bound. */
    public static final int OLDEST = 150;

    private static final String PARTLY = " (the full date is needed to check this)";

    /** Partial dates give a definite answer only if every possible date gives the same one. */
    @Override
    public Finding evaluateOne(Facts facts) {
      Optional<PartialDate> birth = facts.of(born).knownDay();
      Optional<PartialDate> day = facts.of(on).knownDay();
      if (birth.isEmpty() || day.isEmpty()) {
        return new Finding(label, Answer.NOT_KNOWN, List.of());
      }
      Answer answer = holds(birth.get(), day.get());
      boolean whole = birth.get().whole() && day.get().whole();
      String message = answer == Answer.NOT_KNOWN && !whole ? label + PARTLY : label;
      return new Finding(message, answer, List.of());
    }

    private Answer holds(PartialDate birth, PartialDate day) {
      long oldest = ChronoUnit.YEARS.between(birth.first(), day.last());
      // Assume the date is not before the birth, unless the two dates show that it must be.
      long least = ChronoUnit.YEARS.between(birth.last(), day.first());
      long youngest = oldest < 0 ? least : Math.max(least, 0);
      if (youngest >= from && oldest < under) {
        return Answer.YES;
      }
      return oldest < from || youngest >= under ? Answer.NO : Answer.NOT_KNOWN;
    }

    @Override
    public Stream<AgeAt> ages() {
      return Stream.of(this);
    }

    @Override
    public Stream<String> factIds() {
      return Stream.of(born, on);
    }

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      return RuleDescription.of(
          label
              + " ("
              + years()
              + " on “"
              + vocabulary.nameOf(on)
              + "”, by “"
              + vocabulary.nameOf(born)
              + "”)");
    }

    private String years() {
      String below = under >= OLDEST ? "" : "under " + under;
      String above = from == 0 ? "" : "aged " + from + " or over";
      return above.isEmpty() || below.isEmpty() ? above + below : above + " and " + below;
    }
  }

  /** Returns the distinct ids of the facts that it reads. */
  default Set<String> factsRead() {
    return factIds().collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Describes a compound criterion. A single sub-condition is not shown as a list, unless it is
   * negated.
   */
  private static RuleDescription describeCompound(
      String quantifier, List<Criterion> subConditions, Vocabulary vocabulary) {
    List<RuleDescription> descriptions =
        subConditions.stream().map(subCondition -> subCondition.describe(vocabulary)).toList();
    return descriptions.size() == 1 && !quantifier.startsWith("none")
        ? descriptions.get(0)
        : new RuleDescription(quantifier + ":", descriptions);
  }
}
