package org.candour.web.cases.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.journal.Provenance;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.reports.SignedVersion;
import org.candour.web.cases.DeferralFollowUp;
import org.candour.web.cases.DependentSteps;
import org.candour.web.cases.HistoryItem;
import org.candour.web.cases.MeetingUrls;
import org.candour.web.common.Link;
import org.candour.web.common.challenges.PanelDisagreementLink;
import org.candour.web.reviews.reports.ReportSummary;

/**
 * The decision, at the top of the case overview.
 *
 * @param details who decided and when, who has been sent it, and who has yet to respond
 */
public record OutcomeView(String decision, String outcome, List<String> details, List<Link> links) {

  /** Describes the review's decision or, until that is made, its deferrals. */
  static Optional<OutcomeView> of(ReviewStatus review, CaseView view, String base) {
    return ReviewOutcome.of(review)
        .map(outcome -> of(outcome, review, view, base))
        .or(
            () ->
                ReviewOutcome.mainDecisions(review.type()).stream()
                    .flatMap(decision -> Deferrals.of(decision, review, view).stream())
                    .findFirst()
                    .map(deferrals -> undecided(deferrals, review, view, base)));
  }

  private static OutcomeView undecided(
      Deferrals deferrals, ReviewStatus review, CaseView view, String base) {
    List<Link> links = new ArrayList<>();
    links.add(
        Link.to("Read why it was deferred", HistoryItem.url(base, deferrals.latest().sequence())));
    DeferralFollowUp.url(view)
        .ifPresent(url -> links.add(Link.to("Ask agencies for more information", url)));
    return new OutcomeView(
        deferrals.decision().name(),
        review.ended().isPresent() ? "Not decided" : "Not decided yet",
        List.of(deferrals.sentence()),
        links);
  }

  static OutcomeView of(ReviewOutcome outcome, ReviewStatus review, CaseView view, String base) {
    StepStatus decision = outcome.decision().inForce();
    List<String> details = new ArrayList<>();
    details.add(
        "Decided on "
            + LondonTime.format(outcome.chosenOn())
            + decision
                .original()
                .takenBy(view.assessment().facts())
                .map(by -> " by " + by.displayText())
                .orElse("")
            + ".");
    view.history().stream()
        .filter(entry -> decision.sequence().equals(Optional.of(entry.sequence())))
        .forEach(entry -> details.addAll(view.formatter().againstPolicy(entry)));
    if (decision.doneOutside()) {
      details.add(Provenance.LABEL + ".");
    }
    Deferrals.of(outcome.decision().step(), review, view)
        .map(Deferrals::sentence)
        .ifPresent(details::add);
    List<StepStatus> outdated = new DependentSteps(view).outdated();
    review.steps().stream()
        .filter(step -> reportsOn(step.step(), outcome.decision().step()))
        .forEach(step -> completion(step, outdated.contains(step)).ifPresent(details::add));
    if (wasSentUnsigned(review, view)) {
      details.add("The chair has not signed off the report in Candour.");
    } else if (hasChangedSinceSent(review, view)) {
      details.add("The report has been changed since it was sent.");
    }
    if (!outcome.awaiting().isEmpty()) {
      details.add(
          "Still to respond: "
              + Sentence.and(
                  outcome.awaiting().stream().map(step -> step.owner().name()).distinct().toList())
              + ".");
    }
    List<Link> links = new ArrayList<>();
    ReportSummary.of(view, review)
        .filter(ReportSummary::signedOff)
        .ifPresent(report -> links.add(Link.to("Read the report", report.href())));
    decision
        .sequence()
        .filter(sequence -> !decision.doneOutside())
        .ifPresent(
            sequence -> links.add(Link.to("Read the reasons", HistoryItem.url(base, sequence))));
    meeting(decision, view).ifPresent(links::add);
    PanelDisagreementLink.of(view).ifPresent(links::add);
    return new OutcomeView(decision.step().name(), outcome.label(), details, links);
  }

  /** Returns the page that explains the decision. */
  String href() {
    return links.isEmpty() ? "" : links.get(0).href();
  }

  private static boolean hasChangedSinceSent(ReviewStatus review, CaseView view) {
    return ReportView.isAvailable(view, review)
        && SignedVersion.all(review, view.history()).stream()
            .anyMatch(version -> version.sent().isPresent())
        && SignedVersion.current(review, view.history()).flatMap(SignedVersion::sent).isEmpty();
  }

  private static boolean wasSentUnsigned(ReviewStatus review, CaseView view) {
    return review.sendingSteps().anyMatch(step -> step.met().isPresent() && !step.doneOutside())
        && ReviewDocuments.of(review, view.history()).outsideReport().isEmpty()
        && SignedVersion.all(review, view.history()).stream()
            .allMatch(version -> version.sent().isEmpty())
        && ReportSummary.of(view, review).filter(report -> !report.signedOff()).isPresent();
  }

  /** Whether the step is a duty that stops a clock in the same stage as the decision. */
  private static boolean reportsOn(Step step, Step decision) {
    return step instanceof Step.Obligation
        && step.labels().clock().isPresent()
        && step.labels().stage().equals(decision.labels().stage());
  }

  private static Optional<String> completion(StepStatus step, boolean outdated) {
    boolean late = step.due().stream().anyMatch(due -> due.state() == StepDeadline.State.MET_LATE);
    return step.met()
        .map(
            when ->
                step.step().doneName()
                    + " on "
                    + LondonTime.format(when.day())
                    + (late ? ", after its due date." : ".")
                    + (outdated ? " That was for an earlier decision, which was withdrawn." : ""));
  }

  private static Optional<Link> meeting(StepStatus decision, CaseView view) {
    return view.history().stream()
        .filter(entry -> decision.sequence().equals(Optional.of(entry.sequence())))
        .flatMap(entry -> entry.event().basedOnSitting().stream())
        .findFirst()
        .flatMap(
            sitting ->
                view.meetings().stream()
                    .filter(
                        link ->
                            link.meeting().equals(sitting.meeting())
                                && link.step().equals(decision.step().id()))
                    .findFirst())
        .map(link -> Link.to("See the meeting and its minutes", MeetingUrls.item(view, link)));
  }
}
