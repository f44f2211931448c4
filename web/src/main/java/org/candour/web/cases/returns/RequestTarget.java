package org.candour.web.cases.returns;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Facts;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.AuditRules;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SetAsideReviews;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.validation.Journal;

/**
 * The step that the request form is about.
 *
 * @param step the step that agencies answer; empty if the review has none that applies
 * @param national the report's national date, if the referral was late
 * @param passedDate the policy's due date, if it has passed
 */
record RequestTarget(
    ReviewStatus review,
    Optional<StepStatus> step,
    Optional<NationalDeadline> national,
    Optional<LocalDate> passedDate) {
  /** Selects the named step, or else the one that is most in need of a request. */
  static RequestTarget of(CaseView view, ReviewStatus review, String named) {
    List<StepStatus> steps =
        review.steps().stream()
            .filter(step -> step.step().owner() instanceof Owner.ByAgency)
            .filter(step -> step.state() != StepStatus.State.NOT_ASKED)
            .toList();
    Optional<StepStatus> selected =
        steps.stream()
            .filter(step -> step.step().id().equals(named))
            .findFirst()
            .or(() -> steps.stream().min(Comparator.comparingInt(step -> rank(review, step))));
    return new RequestTarget(
        review,
        selected,
        view.nationalDeadline(review),
        selected.flatMap(step -> step.passedDate(view.assessment().about())));
  }

  private static int rank(ReviewStatus review, StepStatus step) {
    if (review.openRequestFor(step.step().id()).isPresent()) {
      return 0;
    }
    if (step.owedAfterDecision()) {
      return 3;
    }
    return switch (step.state()) {
      case OPEN -> step.step().owner() instanceof Owner.EachInvolvedAgency ? 1 : 2;
      case MET -> 3;
      default -> 4;
    };
  }

  String stepId() {
    return step.map(status -> status.step().id()).orElse("");
  }

  /** Returns the agencies that are asked whatever the form says. */
  Set<String> asked() {
    Set<String> asked = new TreeSet<>(step.map(StepStatus::agencies).orElse(Set.of()));
    asked.removeAll(askedUnlessUnticked());
    return asked;
  }

  Set<String> askedUnlessUnticked() {
    return step.map(review::mayBeLeftOut).orElse(Set.of());
  }

  /** Returns the agencies of any review that this one replaced. */
  List<String> inherited(CaseView view) {
    SetAsideReviews setAside = SetAsideReviews.in(Journal.of(view.history()));
    return view.assessment().reviews().stream()
        .filter(
            other ->
                other.isSetAside() && setAside.carriedOnBy(other.review()).equals(review.review()))
        .flatMap(other -> other.namedOn().keySet().stream())
        .distinct()
        .toList();
  }

  /** Returns a modifiable set of the agencies that were asked and have not answered. */
  Set<String> outstanding() {
    return step.map(StepStatus::awaited).orElseGet(TreeSet::new);
  }

  /** Returns any national date, and the guidance of the step that sending the request completes. */
  List<String> guidance() {
    return Stream.concat(
            national
                .map(
                    date ->
                        date.reminder()
                            + (passedDate.isPresent()
                                ? ""
                                : " You can set an earlier due date below."))
                .stream(),
            review.openRequestFor(stepId()).stream()
                .flatMap(status -> status.step().labels().guidance().stream()))
        .toList();
  }

  /** Returns the questions of the step that sending the request completes. */
  List<PathwayQuestion> questions(Facts facts) {
    return review.openRequestFor(stepId()).stream()
        .flatMap(status -> status.step().questions().stream())
        .filter(question -> question.applies("", facts))
        .toList();
  }

  /**
   * Returns the policy's due date, ignoring any agency's own. One that counts from an earlier
   * request does not apply to this one.
   */
  Optional<LocalDate> dueDate() {
    return step.stream()
        .filter(status -> timeAllowed().isEmpty())
        .flatMap(status -> status.due().stream())
        .filter(due -> !due.target() && due.calculation().isPresent())
        .flatMap(
            due ->
                (due.agency().isPresent() ? due.extendedFrom().or(due::day) : due.day()).stream())
        .min(Comparator.naturalOrder());
  }

  /**
   * Returns whether the policy leaves the due date to be set case by case, or its own may be too
   * late. In an audit of people, it is the deadline of the whole audit.
   */
  boolean takesDueDate() {
    if (passedDate.isPresent()) {
      return true;
    }
    if (dueDate().isPresent() || !timeAllowed().isEmpty()) {
      return national.isPresent()
          || review.type().audit().filter(AuditRules::hasSubjects).isPresent();
    }
    return needsDueDate()
        || step.stream()
            .flatMap(status -> status.step().limits().stream())
            .anyMatch(limit -> limit.shape() instanceof TimeLimitShape.SetByCase);
  }

  /** Returns whether the agencies will have no due date unless the request gives one. */
  boolean needsDueDate() {
    return passedDate.isPresent() || hasNoPolicyDate();
  }

  /** Returns whether an agency that is already selected has no date that it could have met. */
  boolean hasUndatedAgency() {
    return step.filter(status -> !status.needingOwnDate().isEmpty()).isPresent();
  }

  private boolean hasNoPolicyDate() {
    return !review.type().isMatter()
        && dueDate().isEmpty()
        && step.filter(status -> !status.step().isReplaced())
            .filter(
                status ->
                    status.step().limits().stream()
                        .noneMatch(limit -> !limit.target() && limit.shape().hasDeadline()))
            .filter(
                status ->
                    status.step().limits().isEmpty()
                        || status.step().limits().stream()
                            .anyMatch(limit -> limit.shape() instanceof TimeLimitShape.SetByCase))
            .isPresent();
  }

  /** Returns what has to happen before the request can go out; empty if nothing does. */
  List<String> waitsFor() {
    return review.openRequestFor(stepId()).isPresent()
        ? List.of()
        : step.stream()
            .filter(status -> status.state() == StepStatus.State.WAITS)
            .flatMap(status -> status.waitsFor().stream())
            .map(Reason::message)
            .toList();
  }

  /** Describes the step's time limits if one counts from the request; otherwise empty. */
  String timeAllowed() {
    List<TimeLimit> limits =
        step.stream()
            .flatMap(status -> status.step().limits().stream())
            .filter(limit -> !limit.target() && limit.shape().hasDeadline())
            .toList();
    return limits.stream().anyMatch(TimeLimit::countsFromRequest)
        ? limits.stream().map(this::describe).collect(Collectors.joining(" "))
        : "";
  }

  private String describe(TimeLimit limit) {
    String sentence =
        limit.shape() instanceof TimeLimitShape.Within within
                && within.anchor() instanceof DeadlineAnchor.Request
            ? "Each return is due " + within.limit().since("the request to that agency") + "."
            : limit
                .shape()
                .describe(id -> review.type().step(id).map(Step::name).orElse(id))
                .line();
    return limit.onlyWhen().isPresent()
        ? "In some cases, " + Sentence.uncapitalise(sentence)
        : sentence;
  }
}
