package org.candour.domain.framework;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.StatutoryReview;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** What one version of a policy says that its parts mean, and what it leaves unclear. */
public record PolicyMeanings(Framework framework) {
  Meanings ofFacts() {
    List<Field> declared =
        framework.facts().values().stream().filter(fact -> fact.means().isPresent()).toList();
    return new Meanings(
        declared.stream().collect(Collectors.toMap(Field::id, Field::meaning)),
        declared.stream().collect(Collectors.toMap(Field::id, fact -> fact.factRules().yesIf())));
  }

  /** Counts the questions and outcomes whose meaning the business unit should declare. */
  public int countAmbiguous() {
    int count = ambiguousQuestions().size();
    for (ReviewType type : framework.caseTypes()) {
      count += type.steps().stream().mapToInt(step -> ambiguousOutcomes(type, step).size()).sum();
    }
    return count;
  }

  /** Returns the facts and the questions of the referrals for a case. */
  public Stream<Field> askedAtReferral() {
    return Stream.concat(
        framework.facts().values().stream(),
        framework.caseTypes().stream()
            .flatMap(type -> type.referral().questions().stream())
            .map(PathwayQuestion::field));
  }

  /** Returns those that may identify someone without saying whom. */
  public List<Field> ambiguousQuestions() {
    return askedAtReferral().filter(Field::isAmbiguous).distinct().toList();
  }

  /** Returns a step's statutory outcomes whose kind neither they nor their review type tell. */
  public static List<DecisionOption> ambiguousOutcomes(ReviewType type, Step step) {
    if (!(step instanceof Step.Decision decision)
        || type.isMatter()
        || Stream.of(StatutoryReview.values())
            .anyMatch(kind -> kind.keyword().equals(type.concept()))) {
      return List.of();
    }
    return decision.options().stream()
        .filter(option -> option.isStatutory() && option.statutoryReview().isEmpty())
        .toList();
  }
}
