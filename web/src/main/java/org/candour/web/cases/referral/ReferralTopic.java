package org.candour.web.cases.referral;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.StatutoryReview;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.PolicyMeanings;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;

/**
 * What a referral is about, going by the statutory review to which the policy says its type leads.
 */
enum ReferralTopic {
  CHILD("A child"),
  ADULT("An adult"),
  DOMESTIC_ABUSE("A death linked to domestic abuse"),
  OTHER("Something else");

  private final String label;

  ReferralTopic(String label) {
    this.label = label;
  }

  /** A type that fits no topic is offered by its name. */
  Option option(List<ReviewType> types) {
    String names =
        this == OTHER
            ? ": " + Sentence.or(among(types).stream().map(ReviewType::name).toList())
            : "";
    return new Option(name().toLowerCase(Locale.ROOT).replace('_', '-'), label + names);
  }

  /**
   * Returns the topics that have a type; none if the policy does not say what each type leads to.
   */
  static List<ReferralTopic> offered(List<ReviewType> types) {
    boolean undeclared =
        types.stream()
            .anyMatch(
                type ->
                    type.steps().stream()
                        .anyMatch(step -> !PolicyMeanings.ambiguousOutcomes(type, step).isEmpty()));
    List<ReferralTopic> topics =
        types.stream().flatMap(type -> of(type).stream()).distinct().sorted().toList();
    return undeclared || topics.equals(List.of(OTHER)) ? List.of() : topics;
  }

  List<ReviewType> among(List<ReviewType> types) {
    return types.stream().filter(type -> of(type).contains(this)).toList();
  }

  static Set<ReferralTopic> of(ReviewType type) {
    Set<ReferralTopic> topics =
        Stream.concat(
                Stream.of(StatutoryReview.values())
                    .filter(review -> review.keyword().equals(type.concept())),
                type.steps().stream()
                    .filter(Step.Decision.class::isInstance)
                    .flatMap(step -> ((Step.Decision) step).options().stream())
                    .flatMap(option -> option.statutoryReview().stream()))
            .map(
                review ->
                    switch (review) {
                      case CHILD -> CHILD;
                      case ADULT -> ADULT;
                      case DOMESTIC_ABUSE -> DOMESTIC_ABUSE;
                      case OTHER -> OTHER;
                    })
            .collect(Collectors.toSet());
    return topics.isEmpty() ? Set.of(OTHER) : topics;
  }

  /**
   * Returns the answer that choosing a child's or an adult's review has already given: the only one
   * that this type accepts and the other's types do not.
   */
  static Optional<String> impliedAnswer(ReviewType type, Framework framework, String fact) {
    Set<String> answers = accepted(type, fact).collect(Collectors.toCollection(HashSet::new));
    if (answers.isEmpty() || of(type).contains(CHILD) == of(type).contains(ADULT)) {
      return Optional.empty();
    }
    ReferralTopic opposite = of(type).contains(CHILD) ? ADULT : CHILD;
    Set<String> others =
        opposite.among(framework.caseTypes()).stream()
            .flatMap(other -> accepted(other, fact))
            .collect(Collectors.toSet());
    boolean tellsThemApart = !answers.containsAll(others);
    answers.removeAll(others);
    return tellsThemApart && answers.size() == 1 ? answers.stream().findFirst() : Optional.empty();
  }

  private static Stream<String> accepted(ReviewType type, String fact) {
    return type.onlyWhen().stream()
        .flatMap(
            condition ->
                condition instanceof Criterion.All
                    ? condition.subConditions().stream()
                    : Stream.of(condition))
        .flatMap(
            condition ->
                condition instanceof Criterion.FactIs test && test.fact().equals(fact)
                    ? test.oneOf().stream()
                    : Stream.empty());
  }
}
