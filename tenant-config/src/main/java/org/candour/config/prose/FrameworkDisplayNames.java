package org.candour.config.prose;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.body.Register;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.framework.AdditionalRules;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepMatcher;
import org.candour.domain.quorum.Quorum;
import org.candour.domain.quorum.RemoteAttendanceRule;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.jspecify.annotations.Nullable;

/** Looks up the display names of the items in one framework. */
record FrameworkDisplayNames(Framework framework) {

  /** Returns the vocabulary of case facts. */
  Vocabulary facts() {
    return new Names(framework.facts());
  }

  /** Returns the vocabulary of an appointee's declarations. */
  Vocabulary declared() {
    return new Names(framework.appointmentQuestions());
  }

  Register register() {
    return framework.register();
  }

  /** Returns the additional rules carried with this rule by the sections that match the filter. */
  List<Rule> additionalRules(Rule rule, Predicate<AdditionalRules> sectionFilter) {
    return framework.additionalRules().stream()
        .filter(additionalRules -> additionalRules.rule().equals(rule.id().value()))
        .filter(sectionFilter)
        .flatMap(additionalRules -> additionalRules.others().stream())
        .distinct()
        .flatMap(id -> Optional.ofNullable(framework.rules().get(id)).stream())
        .toList();
  }

  /** A vocabulary backed by fields. An unknown id is used as its own name. */
  private record Names(Map<String, Field> fields) implements Vocabulary {
    @Override
    public String nameOf(String fact) {
      return Optional.ofNullable(fields.get(fact)).map(Field::label).orElse(fact);
    }

    @Override
    public String describeCondition(String fact, Set<String> oneOf) {
      boolean simply =
          oneOf.equals(Set.of("yes"))
              && Optional.ofNullable(fields.get(fact))
                  .map(field -> field.kind() == FieldKind.YES_NO)
                  .orElse(false);
      return simply ? nameOf(fact) : nameOf(fact) + ": " + answers(fields.get(fact), oneOf);
    }
  }

  /** Joins the labels of the answers, in the question's order. */
  static String answers(@Nullable Field field, Set<String> oneOf) {
    List<Option> options = field == null ? List.of() : field.options();
    Stream<String> known =
        options.stream().filter(option -> oneOf.contains(option.id())).map(Option::label);
    Stream<String> others =
        oneOf.stream()
            .filter(code -> options.stream().noneMatch(option -> option.id().equals(code)))
            .sorted();
    return Sentence.or(Stream.concat(known, others).map(FrameworkDisplayNames::quoted).toList());
  }

  static String quoted(String text) {
    return "“" + text + "”";
  }

  String tag(String id) {
    return framework.tags().getOrDefault(id, Sentence.ofId(id));
  }

  static String step(ReviewType type, String id) {
    return type.step(id).map(Step::name).orElseGet(() -> Sentence.ofId(id));
  }

  String review(String id) {
    return Optional.ofNullable(framework.reviews().get(id))
        .map(ReviewType::name)
        .orElseGet(() -> Sentence.ofId(id));
  }

  /**
   * Describes a step and any outcomes named. An escalation path's steps are looked up in the first
   * review that has them.
   */
  String stepOutcome(StepMatcher matcher) {
    Optional<Step> step =
        framework.reviews().values().stream()
            .flatMap(type -> type.step(matcher.step()).stream())
            .findFirst();
    String name = quoted(step.map(Step::name).orElse(matcher.step()));
    String outcomes = labels(step.map(StepGraph::outcomes).orElse(List.of()), matcher.outcomes());
    return outcomes.isEmpty() ? name : name + " with the outcome " + outcomes;
  }

  /** Returns the names of the agencies with a tag. */
  List<String> tagged(String tag) {
    return framework.policyAgencies().stream()
        .filter(agency -> agency.tags().contains(tag))
        .map(agency -> agency.name())
        .toList();
  }

  /** Joins the owners' names with "or". */
  static String anyOf(List<Owner> owners) {
    return Sentence.or(owners.stream().map(Owner::displayText).toList());
  }

  /**
   * Returns the sentence on whether online attendance counts, with a leading space; empty if it is
   * not set.
   */
  static String online(Quorum quorum) {
    return quorum
        .remoteRule()
        .map(RemoteAttendanceRule::displayText)
        .filter(message -> !message.isEmpty())
        .map(message -> " " + message)
        .orElse("");
  }

  /** Returns the quoted label of one of these questions, or its id if it is not among them. */
  static String quotedQuestion(Stream<Field> questions, String id) {
    return quoted(
        questions.filter(field -> field.id().equals(id)).map(Field::label).findFirst().orElse(id));
  }

  /** Lists the labels of the chosen options as alternatives, or returns "" if there are none. */
  static String labels(List<Option> options, Collection<String> chosen) {
    List<String> labels =
        options.stream()
            .filter(option -> chosen.contains(option.id()))
            .map(option -> quoted(option.label()))
            .toList();
    return labels.isEmpty() ? "" : Sentence.or(labels);
  }
}
