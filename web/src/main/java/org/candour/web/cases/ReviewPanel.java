package org.candour.web.cases;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.CaseMigrationEvent.GoesByVersion;
import org.candour.domain.pathway.Owner;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;

/**
 * View model of one review on the steps page.
 *
 * @param whole whether the reader sees the review in full
 * @param noLongerNeeded the tasks that a decision overtook
 * @param ended when and how it ended; empty while it is open
 * @param prohibited the actions that are prohibited in it
 * @param papers its papers and who may see them
 */
public record ReviewPanel(
    String id,
    String type,
    Origin origin,
    boolean whole,
    List<DeadlineView> deadlines,
    List<DeadlineView> met,
    List<ToDo> todo,
    List<BlockedStepView> waiting,
    List<Finished> finished,
    List<String> noLongerNeeded,
    List<AgencyAnswers> returns,
    String ended,
    List<ReasonView> prohibited,
    List<PaperLine> papers) {

  /**
   * How the review came about.
   *
   * @param basis the framework and version that it uses, as text
   * @param agency the referring agency; empty if the reader may not know it
   */
  public record Origin(String basis, String opened, String agency) {}

  /** A completed step and its date, or the reason why it counts as answered without a response. */
  public record Finished(String name, String outcome, String when) {}

  static ReviewPanel of(ReviewStatus review, CaseView view, String base, Instant now) {
    String here = base + Urls.of("reviews", review.review());
    String agency =
        review.agency().isEmpty() ? "" : FrameworkNames.agency(view.framework(), review.agency());
    return new ReviewPanel(
        review.type().isOfCase() ? "case" : review.review(),
        review.type().name(),
        new Origin(basis(review, view), review.opened().displayText(), agency),
        view.reads(review.review()),
        deadlines(review, now, StepDeadline::isOpen),
        deadlines(review, now, d -> !d.isOpen()),
        new ToDoListBuilder(review, view, CaseHeader.stepsUrl(base, review.review()), now).list(),
        BlockedStepView.of(review),
        finished(review),
        review.steps().stream()
            .filter(StepStatus::overtaken)
            .map(s -> s.step().taskName())
            .toList(),
        view.reads(review.review()) ? returns(review, view, here) : List.of(),
        review
            .closed()
            .map(ReviewPanel::ended)
            .or(() -> review.ended().map(ReviewPanel::done))
            .orElse(""),
        ReasonView.of(review.prohibited()),
        view.papers().stream()
            .filter(paper -> paper.review().equals(review.review()))
            .map(paper -> PaperLine.below(here, paper))
            .toList());
  }

  /** Whether any of its steps applies in this case. */
  boolean hasApplicableSteps() {
    return !(todo.isEmpty() && waiting.isEmpty() && finished.isEmpty());
  }

  /** Describes the framework version in use and, if the review was migrated, since when. */
  private static String basis(ReviewStatus review, CaseView view) {
    String since =
        view.history().stream()
            .filter(
                entry ->
                    entry.event() instanceof GoesByVersion version
                        && (review.type().isOfCase()
                            || version.reviews().contains(review.review())))
            .reduce((first, later) -> later)
            .map(entry -> ", since " + LondonTime.format(entry.metadata().happened().day()))
            .orElse("");
    return view.framework().name() + ", version " + review.version() + " of its policy" + since;
  }

  private static String done(ReviewEnding last) {
    return "All tasks in this review are complete. The last was “"
        + last.by().doneName()
        + "”, on "
        + last.when().displayText()
        + ".";
  }

  private static String ended(ReviewEnding closed) {
    return "This review ended on "
        + closed.when().displayText()
        + " with “"
        + closed.outcome()
        + "” ("
        + closed.by().name()
        + ").";
  }

  private static List<DeadlineView> deadlines(
      ReviewStatus review, Instant now, Predicate<StepDeadline> filter) {
    return DeadlineView.merge(
        review.due().stream()
            .filter(filter)
            .sorted(StepDeadline.SOONEST)
            .map(d -> DeadlineView.of(d, now))
            .toList());
  }

  private static List<Finished> finished(ReviewStatus review) {
    return review.steps().stream()
        .filter(s -> s.state() == StepStatus.State.MET)
        .map(
            s ->
                new Finished(
                    s.step().doneName(),
                    s.outcomeLabel().filter(label -> !label.equals("Done")).orElse(""),
                    s.history()
                        .silence()
                        .map(silent -> silent.why().message())
                        .or(() -> s.met().map(w -> w.displayText()))
                        .orElse("")))
        .toList();
  }

  /**
   * Returns the answers of the involved agencies, and of all agencies for steps that have been put
   * to all.
   */
  private static List<AgencyAnswers> returns(ReviewStatus review, CaseView view, String here) {
    Stream<AgencyAnswers> involved =
        review.steps().stream()
            .filter(s -> s.step().owner() instanceof Owner.EachInvolvedAgency)
            .limit(1)
            .map(s -> AgencyAnswers.ofInvolved(s, view.framework(), here));
    Stream<AgencyAnswers> every =
        review.steps().stream()
            .filter(s -> s.step().owner() instanceof Owner.EveryAgency)
            .filter(s -> s.state() == StepStatus.State.OPEN || s.state() == StepStatus.State.MET)
            .map(s -> AgencyAnswers.ofEvery(s, view.framework()));
    return Stream.concat(involved, every).toList();
  }
}
