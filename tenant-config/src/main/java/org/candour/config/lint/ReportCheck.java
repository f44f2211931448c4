package org.candour.config.lint;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Finds a step or question that a review's report names but cannot use. */
final class ReportCheck implements SemanticChecks.Check {

  @Override
  public void check(Framework framework, Violations found) {
    for (ReviewType type : framework.reviews().values()) {
      Violations inReport = found.in("reviews." + type.id() + ".report");
      type.report().ifPresent(report -> check(framework, type, report, inReport));
    }
  }

  private static void check(
      Framework framework, ReviewType type, ReportTemplate report, Violations found) {
    String ofReview = " of “" + type.name() + "”";
    Set<String> answers = new HashSet<>(framework.facts().keySet());
    Stream.concat(Stream.of(Paper.REFERRAL), type.steps().stream().map(Step::id))
        .filter(step -> report.drawsOn(type, step))
        .flatMap(step -> Paper.questions(step, type).stream())
        .forEach(question -> answers.add(question.field().id()));
    Predicate<String> isDecision =
        id -> type.step(id).filter(step -> !(step instanceof Step.Obligation)).isPresent();
    String question = "fact, or question up to the decision" + ofReview + ", called";

    Set<String> confirmations =
        report.sentAt().stream()
            .flatMap(step -> Paper.questions(step, type).stream())
            .map(PathwayQuestion::field)
            .filter(field -> field.kind() == FieldKind.YES_NO)
            .map(Field::id)
            .collect(Collectors.toSet());

    unknown(report.decisions(), isDecision, found.in("decided at"), "decision" + ofReview);
    unknown(
        report.sentAt(), id -> type.step(id).isPresent(), found.in("sent at"), "step" + ofReview);
    unknown(
        report.referenceQuestion().stream().toList(),
        answers::contains,
        found.in("their reference"),
        question);
    unknown(
        report.keyEventsIn().stream().toList(),
        id -> report.section(id).isPresent(),
        found.in("key events in"),
        "section of the report called");
    unknown(report.summary(), answers::contains, found.in("summary"), question);
    unknown(List.copyOf(report.labels().keySet()), answers::contains, found.in("labels"), question);
    for (ReportTemplate.Section section : report.sections()) {
      unknown(
          section.answers(),
          answers::contains,
          found.in("sections." + section.id() + ".drafted from"),
          question);
      unknown(
          section.covers(),
          confirmations::contains,
          found.in("sections." + section.id() + ".covers"),
          "yes or no question in a step that sends the report, called");
    }
  }

  private static void unknown(
      List<String> ids, Predicate<String> exists, Violations found, String noun) {
    ids.stream().filter(exists.negate()).forEach(id -> found.add(Kind.DANGLING, noun, id));
  }
}
