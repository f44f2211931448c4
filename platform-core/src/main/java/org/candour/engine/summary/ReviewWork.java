package org.candour.engine.summary;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SetAsideReviews;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.CaseAssessor;
import org.candour.engine.scrutiny.ReviewFiguresCalculator;
import org.candour.engine.summary.ExceptionItem.Settlement;
import org.candour.engine.tasks.TaskOwner;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * All the work that a review answers for: its own, that of any review that it replaced and, if it
 * is the first that stands, the duties of the case.
 *
 * @param pathways the review first, then the others
 */
record ReviewWork(
    CaseFile caseFile, Assessment assessment, Journal journal, List<ReviewStatus> pathways) {

  static ReviewWork of(CaseFile caseFile, Assessment assessment, ReviewStatus review) {
    Journal journal = caseFile.journal().asOf(assessment.knownAt());
    SetAsideReviews setAside = SetAsideReviews.in(journal);
    List<ReviewStatus> pathways = new ArrayList<>(List.of(review));
    assessment.reviews().stream()
        .filter(other -> other.isSetAside() && !setAside.isMistake(other.review()))
        .filter(other -> setAside.carriedOnBy(other.review()).equals(review.review()))
        .forEach(pathways::add);
    ReviewWork work = new ReviewWork(caseFile, assessment, journal, List.copyOf(pathways));
    if (work.answersForCase()) {
      assessment
          .closure()
          .flatMap(work.assessor()::dutiesBefore)
          .or(assessment::caseDuties)
          .ifPresent(pathways::add);
    }
    return new ReviewWork(caseFile, assessment, journal, List.copyOf(pathways));
  }

  ReviewStatus review() {
    return pathways.get(0);
  }

  /** Whether it answers for what belongs to no one review. */
  boolean answersForCase() {
    return assessment.standingReviews().get(0).review().equals(review().review());
  }

  CaseAssessor assessor() {
    return new CaseAssessor(caseFile, assessment.knownAt(), assessment.about());
  }

  /** Returns a pathway's entries that have not been withdrawn, whether or not they had effect. */
  Stream<KnownEntry> entriesOf(ReviewStatus pathway) {
    return journal.known().stream()
        .filter(known -> !known.withdrawn())
        .filter(
            known ->
                ReviewFiguresCalculator.reviewOf(known.event())
                    .filter(pathway.review()::equals)
                    .isPresent());
  }

  /** Returns the step of an entry, as the policy defined it then if it has since gone. */
  Optional<Step> stepOf(ReviewStatus pathway, KnownEntry entry) {
    return ReviewStepKey.from(entry.event()).flatMap(key -> step(pathway, key.step()));
  }

  static Optional<Step> step(ReviewStatus pathway, String id) {
    return pathway.type().step(id).or(() -> pathway.settledEarlier(was -> was.type().step(id)));
  }

  /** Returns a settlement on a day, as recorded by the last entry that settled it then. */
  Settlement settledOn(LocalDate day, Predicate<KnownEntry> settles) {
    return journal
        .active()
        .filter(entry -> entry.happened().day().equals(day) && settles.test(entry))
        .reduce((earlier, later) -> later)
        .map(Settlement::by)
        .orElse(Settlement.on(day));
  }

  /** Returns every deadline that a pathway has or had, including those of work that was redone. */
  static Stream<StepDeadline> deadlinesOf(ReviewStatus pathway) {
    return Stream.concat(
        Stream.concat(pathway.steps().stream(), pathway.retired().stream())
            .filter(step -> !pathway.type().isOfCase() || step.state() != StepStatus.State.WAITS)
            .flatMap(StepStatus::occurrences)
            .flatMap(step -> step.due().stream()),
        pathway.lateWork().stream());
  }

  /**
   * Returns the deadlines that were overdue when an outcome closed the review, and those of returns
   * that had been overdue until they were given more time. Their steps are no longer required, and
   * so no longer show them.
   */
  Stream<StepDeadline> overdueAtClosing(ReviewStatus pathway) {
    Optional<StepStatus> closing =
        review().closed().flatMap(ReviewEnding::by).flatMap(step -> review().step(step.id()));
    return droppedBy(closing.stream(), pathway, was -> was.state() == StepStatus.State.OPEN);
  }

  /** The same, for returns that outlasted that outcome until the report was sent. */
  Stream<StepDeadline> overdueAtSending(ReviewStatus pathway) {
    return droppedBy(
        pathway.type().report().stream().flatMap(pathway::stepsSending),
        pathway,
        StepStatus::owedAfterDecision);
  }

  private Stream<StepDeadline> droppedBy(
      Stream<StepStatus> endings, ReviewStatus pathway, Predicate<StepStatus> wasOwed) {
    Set<String> dropped =
        pathway.steps().stream()
            .filter(step -> step.state() == StepStatus.State.NOT_ASKED && step.due().isEmpty())
            .filter(step -> !step.step().limits().isEmpty())
            .map(step -> step.step().id())
            .collect(Collectors.toSet());
    return endings
        .filter(any -> !dropped.isEmpty() && review().closed().isPresent())
        .flatMap(ending -> ending.sequence().flatMap(journal::find).stream())
        .flatMap(entry -> assessor().before(pathway.review(), entry).stream())
        .flatMap(was -> was.steps().stream())
        .filter(step -> wasOwed.test(step) && dropped.contains(step.step().id()))
        .flatMap(step -> step.due().stream())
        .filter(
            due -> due.state() == StepDeadline.State.OVERDUE || due.basis().missed().isPresent());
  }

  /** Returns an exception that an entry is in itself, and that leaves nothing to do. */
  static ExceptionItem settledAtOnce(
      ExceptionItem.Detail detail, Optional<Step> step, KnownEntry entry) {
    return new ExceptionItem(
        detail,
        step.map(Step::id).orElse(""),
        step.map(Step::taskName).orElse(""),
        step.map(Step::owner).map(OwingParty::of).orElse(OwingParty.BUSINESS_UNIT),
        entry.happened().day(),
        Optional.empty(),
        Optional.of(Settlement.by(entry)));
  }

  static OwingParty ownerOf(StepDeadline due) {
    return OwingParty.of(new TaskOwner(due.responsibleParty(), due.responsiblePartyName()));
  }
}
