package org.candour.config.lint;

import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.Field;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.PolicyMeanings;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Reports a meaning that a question cannot have, and a question that needs one. */
final class MeaningCheck implements SemanticChecks.Check {
  /** A fact or a question, with its section of the document. */
  private record Placed(Violations found, Field field, boolean isFact) {
    Stream<Placed> withParts() {
      return Stream.concat(
          Stream.of(this),
          field.parts().stream()
              .map(GroupSubfield::field)
              .map(part -> new Placed(found.in("repeats." + part.id()), part, false)));
    }

    void report(Kind kind, String... more) {
      Stream<String> arguments = Stream.concat(Stream.of(field.label()), Stream.of(more));
      found.at("means", kind, arguments.toArray(String[]::new));
    }
  }

  @Override
  public void check(Framework framework, Violations found) {
    List<Placed> facts =
        framework.facts().values().stream()
            .map(fact -> new Placed(found.in("facts." + fact.id()), fact, true))
            .toList();
    facts.forEach(MeaningCheck::misfits);
    referralQuestions(framework, framework.reviews().values(), found)
        .forEach(MeaningCheck::misfits);
    for (ReviewType type : framework.pathways()) {
      for (Step step : type.steps()) {
        Violations inStep = found.in(type, step);
        asked(framework, inStep, step.questions()).forEach(MeaningCheck::misfits);
        for (DecisionOption option : PolicyMeanings.ambiguousOutcomes(type, step)) {
          inStep.in("options." + option.id()).add(Kind.NO_KIND_OF_REVIEW, option.label());
        }
      }
    }
    framework.reviews().values().stream()
        // An audit may take the name of either a child or an adult.
        .filter(type -> !type.isAssurance())
        .forEach(type -> repeats(type, facts));
    List<Field> ambiguous = new PolicyMeanings(framework).ambiguousQuestions();
    Stream.concat(facts.stream(), referralQuestions(framework, framework.caseTypes(), found))
        .filter(placed -> ambiguous.contains(placed.field))
        .flatMap(MeaningCheck::unclear)
        .forEach(placed -> placed.report(Kind.NO_MEANING));
    facts.forEach(MeaningCheck::unknownYesOptions);
  }

  /** A list is unclear only in its parts. */
  private static Stream<Placed> unclear(Placed question) {
    List<Field> parts = question.field.ambiguousParts();
    return parts.isEmpty()
        ? Stream.of(question)
        : question.withParts().filter(placed -> parts.contains(placed.field));
  }

  private static void unknownYesOptions(Placed fact) {
    fact.field.factRules().yesIf().stream()
        .filter(id -> fact.field.options().stream().noneMatch(option -> option.id().equals(id)))
        .forEach(id -> fact.found.dangling("yes if", "answer", id));
  }

  private static Stream<Placed> referralQuestions(
      Framework framework, Collection<ReviewType> types, Violations found) {
    return types.stream()
        .flatMap(
            type ->
                asked(
                    framework,
                    found.in("reviews." + type.id() + ".referral"),
                    type.referral().questions()));
  }

  private static Stream<Placed> asked(
      Framework framework, Violations form, List<PathwayQuestion> questions) {
    return questions.stream()
        .map(PathwayQuestion::field)
        .filter(field -> !framework.facts().containsKey(field.id()))
        .map(field -> new Placed(form.in("asks." + field.id()), field, false));
  }

  private static void misfits(Placed question) {
    for (Placed placed : question.withParts().toList()) {
      Optional<Meaning> declared = placed.field.means();
      if (declared.isPresent()) {
        lacking(placed, declared.get())
            .ifPresent(need -> placed.report(Kind.WRONG_MEANING, declared.get().keyword(), need));
      }
    }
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
  private static void repeats(ReviewType type, List<Placed> facts) {
    Map<Meaning, Field> first = new EnumMap<>(Meaning.class);
    for (Placed fact : facts) {
      Meaning meaning = fact.field.meaning();
      if (meaning.isSingle() && type.referral().facts().contains(fact.field.id())) {
        Field earlier = first.putIfAbsent(meaning, fact.field);
        if (earlier != null && (earlier.means().isPresent() || fact.field.means().isPresent())) {
          fact.report(Kind.MEANING_TWICE, earlier.label(), meaning.keyword());
        }
      }
    }
  }
}
