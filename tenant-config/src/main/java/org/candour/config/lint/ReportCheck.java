package org.candour.config.lint;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.lint.SemanticChecks.Violation;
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
  public Stream<Violation> of(Framework framework) {
    return framework.reviews().values().stream()
        .flatMap(
            type ->
                type.report().stream().flatMap(report -> check(framework, type, report).stream()));
  }

  private static List<Violation> check(
      Framework framework, ReviewType type, ReportTemplate report) {
    String path = "reviews." + type.id() + ".report.";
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

    List<Violation> found = new ArrayList<>();
    found.addAll(
        unknown(report.decisions(), isDecision, path + "decided at", "decision" + ofReview));
    found.addAll(
        unknown(
            report.sentAt(), id -> type.step(id).isPresent(), path + "sent at", "step" + ofReview));
    found.addAll(
        unknown(
            report.referenceQuestion().stream().toList(),
            answers::contains,
            path + "their reference",
            question));
    found.addAll(
        unknown(
            report.keyEventsIn().stream().toList(),
            id -> report.section(id).isPresent(),
            path + "key events in",
            "section of the report called"));
    for (ReportTemplate.Section section : report.sections()) {
      found.addAll(
          unknown(
              section.answers(),
              answers::contains,
              path + "sections." + section.id() + ".drafted from",
              question));
      found.addAll(
          unknown(
              section.covers(),
              confirmations::contains,
              path + "sections." + section.id() + ".covers",
              "yes or no question in a step that sends the report, called"));
    }
    return found;
  }

  private static List<Violation> unknown(
      List<String> ids, Predicate<String> exists, String path, String kind) {
    return ids.stream()
        .filter(exists.negate())
        .map(id -> Violation.dangling(path, kind, id))
        .toList();
  }
}
