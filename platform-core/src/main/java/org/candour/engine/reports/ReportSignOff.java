package org.candour.engine.reports;

import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReleaseKind;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.StepStatus;

/** Finds when a review's report was signed off. */
public final class ReportSignOff {
  private ReportSignOff() {}

  /**
   * Returns the day of the last sign-off, ignoring those of a corrected version. Empty until every
   * one has been given.
   */
  public static Optional<LocalDate> day(ReviewType type, List<StepStatus> steps) {
    List<StepStatus> signOffs = ofReport(type, steps);
    return signOffs.stream().allMatch(ReportSignOff::wasGiven)
        ? signOffs.stream()
            .flatMap(status -> status.firstMet().stream())
            .map(EventTime::day)
            .max(Comparator.naturalOrder())
        : Optional.empty();
  }

  /** Returns the day of the last sign-off of a corrected version, once every one has been given. */
  public static Optional<LocalDate> dayOfCorrection(ReviewType type, List<StepStatus> steps) {
    List<StepStatus> signOffs = ofReport(type, steps);
    return signOffs.stream().allMatch(ReportSignOff::wasGiven)
        ? signOffs.stream()
            .filter(status -> status.result().firstMet().isPresent())
            .flatMap(status -> status.met().stream())
            .map(EventTime::day)
            .max(Comparator.naturalOrder())
        : Optional.empty();
  }

  /** Whether a sign-off of the report that the type publishes comes after a step. */
  public static boolean comesAfter(ReviewType type, String step) {
    return ofPublished(type).stream().anyMatch(signOff -> type.precedes(step, signOff));
  }

  /** Returns the sign-offs that have yet to be given. */
  public static Stream<Step> awaited(ReviewType type, List<StepStatus> steps) {
    return ofReport(type, steps).stream().filter(status -> !wasGiven(status)).map(StepStatus::step);
  }

  /**
   * The report is the document that the type publishes. On a branch without it, it is any document
   * that does not lead to it, as terms of reference do.
   */
  private static List<StepStatus> ofReport(ReviewType type, List<StepStatus> steps) {
    Set<String> ofPublished = ofPublished(type);
    List<StepStatus> asked =
        steps.stream()
            .filter(status -> status.state() != StepStatus.State.NOT_ASKED)
            .filter(status -> documents(status.step()).findAny().isPresent())
            .toList();
    List<StepStatus> main =
        asked.stream().filter(status -> ofPublished.contains(status.step().id())).toList();
    return main.isEmpty()
        ? asked.stream()
            .filter(status -> Collections.disjoint(type.from(status.step().id()), ofPublished))
            .toList()
        : main;
  }

  private static Set<String> ofPublished(ReviewType type) {
    Set<String> published =
        publishing(type)
            .flatMap(step -> PublicationRules.of(step).flatMap(PublicationRules::document).stream())
            .collect(Collectors.toSet());
    return type.steps().stream()
        .filter(step -> documents(step).anyMatch(ask -> published.contains(ask.field().id())))
        .map(Step::id)
        .collect(Collectors.toSet());
  }

  /** An outcome that names no version of the document is a refusal to sign it off. */
  private static boolean wasGiven(StepStatus status) {
    return status.state() == StepStatus.State.MET
        && documents(status.step())
            .anyMatch(
                ask ->
                    ask.onlyFor().isEmpty()
                        || status.outcome().map(ask.onlyFor()::contains).orElse(true));
  }

  private static Stream<PathwayQuestion> documents(Step step) {
    return step.questions().stream().filter(ask -> ask.document().signsOff().isPresent());
  }

  /** Returns the steps that publish the review itself, as opposed to a bulletin about it. */
  public static Stream<Step> publishing(ReviewType type) {
    return type.steps().stream()
        .filter(
            step ->
                PublicationRules.of(step)
                    .filter(rules -> type.isMatter() || rules.kind() == ReleaseKind.REVIEW)
                    .isPresent());
  }
}
