package org.candour.config.prose;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Eligibility;
import org.candour.domain.body.Exclusion;
import org.candour.domain.form.Field;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/**
 * Describes the conditions of an appointment.
 *
 * @param subject the position, as a phrase such as "to the post of Reviewer"
 */
record EligibilityDescriber(
    FrameworkDisplayNames displayNames, Eligibility eligibility, String subject) {
  private static final String TOPIC = "Eligibility";

  /** Adds each condition under its own rule, falling back to the rule of the post, seat or body. */
  void addTo(ClauseCollector clauses, Rule rule) {
    eligibility
        .notIf()
        .forEach(
            exclusion ->
                excluded(exclusion)
                    .forEach(
                        statement ->
                            clauses
                                .forKey("not if")
                                .addStatement(exclusion.rule().orElse(rule), TOPIC, statement)));
    if (!eligibility.questions().isEmpty()) {
      clauses.forKey("appointment asks").addStatement(rule, TOPIC, declared());
    }
    if (!eligibility.by().isEmpty()) {
      clauses.forKey("appointed by").addStatement(rule, TOPIC, appointedBy());
    }
  }

  /** Describes every condition, for use where there is no rule to attach it to. */
  Stream<RuleDescription> all() {
    return Stream.concat(
        eligibility.notIf().stream().flatMap(this::excluded),
        Stream.concat(
            eligibility.questions().isEmpty() ? Stream.empty() : Stream.of(declared()),
            eligibility.by().isEmpty() ? Stream.empty() : Stream.of(appointedBy())));
  }

  /** Returns the first rule that any exclusion has. */
  Optional<Rule> rule() {
    return eligibility.notIf().stream().flatMap(exclusion -> exclusion.rule().stream()).findFirst();
  }

  /** Describes an exclusion, and gives the possible answers to the choices that it depends on. */
  private Stream<RuleDescription> excluded(Exclusion exclusion) {
    RuleDescription barred =
        exclusion
            .describe(displayNames.declared())
            .after("No one can be appointed " + subject + " where");
    Stream<String> ids =
        exclusion instanceof Exclusion.Declared declared
            ? declared.when().factIds().distinct()
            : Stream.empty();
    List<RuleDescription> choices =
        describe(
            questions(ids.filter(id -> !eligibility.questions().contains(id)))
                .filter(question -> !question.options().isEmpty()));
    return choices.isEmpty()
        ? Stream.of(barred)
        : Stream.of(
            barred, new RuleDescription("To check this, the appointment form asks:", choices));
  }

  private RuleDescription appointedBy() {
    return RuleDescription.of(
        "Appointments "
            + subject
            + " are made by the "
            + Sentence.or(eligibility.by().stream().map(displayNames.register()::postName).toList())
            + ".");
  }

  private RuleDescription declared() {
    return new RuleDescription(
        "Before a person is appointed " + subject + ", these questions must be answered:",
        describe(questions(eligibility.questions().stream())));
  }

  private Stream<Field> questions(Stream<String> ids) {
    return ids.flatMap(
        id -> Stream.ofNullable(displayNames.framework().appointmentQuestions().get(id)));
  }

  private static List<RuleDescription> describe(Stream<Field> questions) {
    return questions.map(QuestionDescriber::describeField).map(RuleDescription::of).toList();
  }
}
