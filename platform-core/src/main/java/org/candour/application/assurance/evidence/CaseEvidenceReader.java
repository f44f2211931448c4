package org.candour.application.assurance.evidence;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.summary.ReviewReleases;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.CaseVisibilityFilter;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.ActionImpact;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.learning.ReviewFinding;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.summary.ReviewSummary;

/** Reads the evidence in the caller's view of one case, without any restricted words. */
final class CaseEvidenceReader {
  private final RequestContext request;
  private final RequestContext.OpenedCase opened;
  private final VisibleCase visible;
  private final ActionPlan plan;
  private final LearningJournal learning;
  private final List<FileView> files;
  private final Set<Long> restricted;

  private CaseEvidenceReader(RequestContext request, RequestContext.OpenedCase opened) {
    this.request = request;
    this.opened = opened;
    CaseVisibilityFilter filter =
        AccessEngine.visibility(opened.caseFile(), opened.assessment(), request.person());
    visible = filter.of(opened.assessment());
    plan = filter.shareablePlan();
    learning =
        new LearningJournal(
            RestrictedContent.in(visible.journal()).withoutQuotations(visible.journal()));
    files = FileView.attachedBy(request, opened.row().id(), visible.journal());
    restricted = RestrictedContent.in(opened.caseFile().journal()).sequences();
  }

  /** Empty if the caller cannot open the case, or has yet to make their declarations. */
  static Optional<CaseEvidenceReader> open(RequestContext request, String caseId) {
    return request
        .caseById(caseId)
        .flatMap(request::open)
        .filter(opened -> opened.undeclared().isEmpty() && opened.assessment().mistake().isEmpty())
        .map(opened -> new CaseEvidenceReader(request, opened));
  }

  ReviewEvidence review(ReviewSummary summary) {
    String review = summary.review();
    List<ReviewEvidence.Finding> findings = findings(review);
    Set<String> linked =
        findings.stream().flatMap(each -> each.addressedBy().stream()).collect(Collectors.toSet());
    List<ReviewEvidence.Recommendation> recommendations =
        plan.inNumberOrder().stream()
            .filter(made -> made.review().equals(review) || linked.contains(made.recommendation()))
            .map(this::recommendation)
            .toList();
    Set<String> made =
        recommendations.stream().map(ReviewEvidence.Recommendation::id).collect(Collectors.toSet());
    return new ReviewEvidence(
        summary,
        opened.row().reference(),
        AgeGroup.of(
            summary,
            request.framework(),
            SubjectView.all(visible.family(), visible.assessment().facts())),
        summary
            .published()
            .filter(day -> ReviewReleases.of(opened.caseFile().journal(), review).isStillPublic()),
        findings,
        recommendations,
        plan.actions().stream()
            .filter(
                action ->
                    action.review().equals(review)
                        || linked.contains(action.action())
                        || action.recommendation().filter(made::contains).isPresent())
            .map(
                action ->
                    action(
                        action,
                        ActionView.number(action.action()),
                        action.recommendation().orElse("")))
            .toList(),
        0);
  }

  private List<ReviewEvidence.Finding> findings(String review) {
    List<ReviewEvidence.Finding> findings = new ArrayList<>();
    for (ReviewFinding finding : learning.findings()) {
      if (finding.review().equals(review) && !finding.text().isEmpty()) {
        findings.add(
            new ReviewEvidence.Finding(
                Integer.toString(findings.size() + 1),
                finding.text(),
                finding.filed().themes(),
                finding.filed().goodPractice(),
                finding.filed().repeated(),
                finding.filed().addressedBy()));
      }
    }
    return findings;
  }

  private ReviewEvidence.Recommendation recommendation(ActionPlan.Recommendation made) {
    return new ReviewEvidence.Recommendation(
        made.recommendation(),
        plan.numberOf(made.recommendation()),
        made.text().displayText(),
        learning.themesOf(made.recommendation()),
        plan.response(made).map(response -> response.label()).orElse(""),
        text(made.reason()),
        earlierWordings(made));
  }

  private List<ReviewEvidence.EarlierWording> earlierWordings(ActionPlan.Recommendation latest) {
    List<ActionPlan.Recommendation> wordings =
        plan.earlierWordings(latest).stream()
            .sorted(Comparator.comparingLong(ActionPlan.Recommendation::sequence).reversed())
            .toList();
    List<ReviewEvidence.EarlierWording> earlier = new ArrayList<>();
    ActionPlan.Recommendation next = latest;
    for (ActionPlan.Recommendation was : wordings) {
      LocalDate until =
          opened.caseFile().journal().find(next.sequence()).orElseThrow().happened().day();
      earlier.add(new ReviewEvidence.EarlierWording(until, was.text().displayText()));
      next = was;
    }
    return earlier;
  }

  /** Returns an action that began in an imported plan, under its number and parent there. */
  Optional<ReviewEvidence.Action> action(String id, String number, String recommendation) {
    return plan.action(id).map(action -> action(action, number, recommendation));
  }

  private ReviewEvidence.Action action(ActionStatus action, String number, String recommendation) {
    Optional<ActionImpact.Check> check = action.latestCheck();
    return new ReviewEvidence.Action(
        opened.row().id(),
        action.action(),
        number,
        recommendation,
        action.description().displayText(),
        action.ownerIn(request.framework().register()),
        new ReviewEvidence.Standing(
            stage(action),
            action.state().displayText(),
            Optional.of(action.dates()),
            action.outcome().map(report -> report.when().day())),
        text(action.outcome().or(action::progress).flatMap(ActionStatus.Update::text)),
        new ReviewEvidence.Impact(
            text(action.impact().measure()),
            check.map(ActionImpact.Check::result),
            check.map(made -> made.when().day()),
            text(check.map(ActionImpact.Check::evidence)),
            opened
                .assessment()
                .review(action.review())
                .flatMap(review -> action.checkDue(review.type()))),
        filesOf(action));
  }

  private ReviewEvidence.Stage stage(ActionStatus action) {
    return switch (action.state()) {
      case ACCEPTED -> ReviewEvidence.Stage.COMPLETED;
      case GIVEN_UP -> ReviewEvidence.Stage.ABANDONED;
      case AGREED, UNDER_WAY, DONE, CANNOT ->
          action.isOverdue(request.today())
              ? ReviewEvidence.Stage.OVERDUE
              : ReviewEvidence.Stage.OPEN;
    };
  }

  private List<EvidenceFile> filesOf(ActionStatus action) {
    Optional<ReviewStepKey> key = Optional.of(new ReviewStepKey(action.review(), action.action()));
    return files.stream()
        .filter(file -> file.of().equals(key) && file.state() != FileView.State.ERASED)
        .sorted(Comparator.comparingLong(FileView::sequence))
        .map(FileView::forOutsider)
        .map(
            file ->
                EvidenceFile.unchecked(opened.row(), file, restricted.contains(file.sequence())))
        .toList();
  }

  private static String text(Optional<Value> value) {
    return value.map(Value::displayText).orElse("");
  }
}
