package org.candour.engine.challenges;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.journal.ChallengeSubject;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/** The parts of a case that a scrutineer can challenge. */
public record ChallengeSubjects(Assessment assessment) {
  /** Returns the name of each decision, document and report section, in the policy's order. */
  public Map<ChallengeSubject, String> all() {
    Map<ChallengeSubject, String> names = new LinkedHashMap<>();
    for (ReviewStatus review : assessment.reviews()) {
      ReviewType type = review.type();
      String id = review.review();
      for (StepStatus status : review.stepsAsDrawn()) {
        Step step = status.step();
        if (status.state() != StepStatus.State.NOT_ASKED
            && (step instanceof Step.Decision || document(type, step).isPresent())) {
          names.put(ChallengeSubject.ofStep(id, step.id()), name(type, step));
        }
      }
      type.report()
          .ifPresent(
              report ->
                  report
                      .sections()
                      .forEach(
                          section ->
                              names.put(
                                  ChallengeSubject.ofSection(id, section.id()),
                                  report.name() + ": " + section.name())));
      PeriodReportTemplate.of(type)
          .ifPresent(
              report ->
                  report
                      .sections()
                      .forEach(
                          section ->
                              names.put(
                                  ChallengeSubject.ofSection(id, section.id()),
                                  "Report: " + section.name())));
      for (AuditReportTemplate.Section section :
          AuditReportTemplate.of(type).map(AuditReportTemplate::sections).orElse(List.of())) {
        names.put(ChallengeSubject.ofSection(id, section.id()), "Audit report: " + section.name());
      }
    }
    return names;
  }

  /**
   * Returns a note's subject. In the record of a report on a period, that is by default the report.
   */
  Optional<Challenge.Target> ofNote(Optional<ChallengeSubject> about) {
    return about
        .flatMap(this::find)
        .or(
            () ->
                assessment
                    .matter()
                    .flatMap(
                        matter ->
                            draftingStep(matter).map(step -> ofSteps(matter, Set.of(step.id())))));
  }

  private Optional<Challenge.Target> find(ChallengeSubject subject) {
    Optional<ReviewStatus> review = assessment.review(subject.review());
    if (subject.step().isPresent()) {
      return review.map(found -> ofSteps(found, Set.of(subject.step().get())));
    }
    return review.map(
        found ->
            new Challenge.Target(
                found,
                draftingStep(found)
                    .or(() -> AuditReportTemplate.of(found.type()).map(AuditReportTemplate::step))
                    .stream()
                    .toList(),
                subject.section(),
                all().getOrDefault(subject, "Report")));
  }

  static Challenge.Target ofSteps(ReviewStatus review, Set<String> ids) {
    List<Step> steps =
        review.type().steps().stream().filter(step -> ids.contains(step.id())).toList();
    return new Challenge.Target(
        review,
        steps,
        Optional.empty(),
        steps.stream().map(step -> name(review.type(), step)).collect(Collectors.joining(", ")));
  }

  private static Optional<Step> draftingStep(ReviewStatus review) {
    return PeriodReportTemplate.of(review.type())
        .flatMap(report -> report.draftingStep(review.type()));
  }

  private static String name(ReviewType type, Step step) {
    return document(type, step).map(ReviewDocument::name).orElse(step.name());
  }

  private static Optional<ReviewDocument> document(ReviewType type, Step step) {
    return ReviewDocument.of(type).stream()
        .filter(document -> document.step().id().equals(step.id()) && !document.isPerAgency())
        .findFirst();
  }
}
