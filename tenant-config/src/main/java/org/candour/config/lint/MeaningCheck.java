package org.candour.config.lint;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.Field;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.PolicyMeanings;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Reports a meaning that a question cannot have, and a question that needs one. */
final class MeaningCheck implements SemanticChecks.Check {
  /** A fact or a question, with its path in the document. */
  private record Placed(String path, Field field, boolean isFact) {
    Stream<Placed> withParts() {
      return Stream.concat(
          Stream.of(this),
          field.parts().stream()
              .map(GroupSubfield::field)
              .map(part -> new Placed(path + ".repeats." + part.id(), part, false)));
    }

    Violation violation(Kind kind, String... more) {
      return new Violation(
          List.of(path + ".means", path),
          kind,
          Stream.concat(Stream.of(field.label()), Stream.of(more)).toList());
    }
  }

  @Override
  public Stream<Violation> of(Framework framework) {
    List<Placed> facts =
        framework.facts().values().stream()
            .map(fact -> new Placed("facts." + fact.id(), fact, true))
            .toList();
    List<Field> ambiguous = new PolicyMeanings(framework).ambiguousQuestions();
    return Stream.of(
            facts.stream().flatMap(MeaningCheck::misfits),
            referralQuestions(framework, framework.reviews().values())
                .flatMap(MeaningCheck::misfits),
            StepTraversal.each(
                framework,
                (review, step) ->
                    asked(framework, StepTraversal.path(review, step), step.questions())
                        .flatMap(MeaningCheck::misfits)),
            framework.reviews().values().stream()
                // An audit may take the name of either a child or an adult.
                .filter(type -> !type.isAssurance())
                .flatMap(type -> repeats(type, facts))
                .distinct(),
            Stream.concat(facts.stream(), referralQuestions(framework, framework.caseTypes()))
                .filter(placed -> ambiguous.contains(placed.field))
                .flatMap(MeaningCheck::unclear)
                .map(placed -> placed.violation(Kind.NO_MEANING)),
            facts.stream().flatMap(MeaningCheck::unknownYesOptions),
            StepTraversal.each(framework, MeaningCheck::unclearOutcomes))
        .flatMap(found -> found);
  }

  /** A list is unclear only in its parts. */
  private static Stream<Placed> unclear(Placed question) {
    List<Field> parts = question.field.ambiguousParts();
    return parts.isEmpty()
        ? Stream.of(question)
        : question.withParts().filter(placed -> parts.contains(placed.field));
  }

  private static Stream<Violation> unclearOutcomes(ReviewType type, Step step) {
    return PolicyMeanings.ambiguousOutcomes(type, step).stream()
        .map(
            option ->
                Violation.at(
                    StepTraversal.path(type, step) + ".options." + option.id(),
                    Kind.NO_KIND_OF_REVIEW,
                    option.label()));
  }

  private static Stream<Violation> unknownYesOptions(Placed fact) {
    return fact.field.factRules().yesIf().stream()
        .filter(id -> fact.field.options().stream().noneMatch(option -> option.id().equals(id)))
        .map(id -> Violation.dangling(fact.path + ".yes if", "answer", id));
  }

  private static Stream<Placed> referralQuestions(
      Framework framework, Collection<ReviewType> types) {
    return types.stream()
        .flatMap(
            type ->
                asked(
                    framework, "reviews." + type.id() + ".referral", type.referral().questions()));
  }

  private static Stream<Placed> asked(
      Framework framework, String form, List<PathwayQuestion> questions) {
    return questions.stream()
        .map(PathwayQuestion::field)
        .filter(field -> !framework.facts().containsKey(field.id()))
        .map(field -> new Placed(form + ".asks." + field.id(), field, false));
  }

  private static Stream<Violation> misfits(Placed question) {
    return question
        .withParts()
        .flatMap(
            placed ->
                placed.field.means().stream()
                    .flatMap(
                        meaning ->
                            lacking(placed, meaning).stream()
                                .map(
                                    need ->
                                        placed.violation(
                                            Kind.WRONG_MEANING, meaning.keyword(), need))));
  }

  private static Optional<String> lacking(Placed placed, Meaning meaning) {
    if (meaning.needsFact() && !placed.isFact) {
      return Optional.of("a case detail rather than a question on one form");
    }
    if (placed.field.kind().is(meaning.shape())
        || (meaning.shape() == Meaning.Shape.YES_OR_NO
            && !placed.field.factRules().yesIf().isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        switch (meaning.shape()) {
          case TEXT -> "text as its answer";
          case TEXT_OR_CHOICE -> "text or a list of answers";
          case DATE -> "a date as its answer";
          case LIST -> "a list of entries as its answer";
          case YES_OR_NO, ANY -> "yes or no as its answer, or answers that count as yes";
        });
  }

  /** Two guesses are let through, because a stored policy must still load. */
  private static Stream<Violation> repeats(ReviewType type, List<Placed> facts) {
    Map<Meaning, Field> first = new EnumMap<>(Meaning.class);
    List<Violation> found = new ArrayList<>();
    for (Placed fact : facts) {
      Meaning meaning = fact.field.meaning();
      if (meaning.isSingle() && type.referral().facts().contains(fact.field.id())) {
        Field earlier = first.putIfAbsent(meaning, fact.field);
        if (earlier != null && (earlier.means().isPresent() || fact.field.means().isPresent())) {
          found.add(fact.violation(Kind.MEANING_TWICE, earlier.label(), meaning.keyword()));
        }
      }
    }
    return found.stream();
  }
}
