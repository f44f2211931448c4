package org.candour.engine.dryrun;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.candour.domain.body.Register;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.dryrun.CaseDifference.Kind;

/**
 * Compares a case's assessments under two framework versions at the same instant.
 *
 * @param frameworks every version that the reviews follow
 * @param to the second version
 */
public record AssessmentDiffer(
    Assessment before, Assessment after, FrameworkHistory frameworks, Framework to) {

  /** Returns all differences, by review and in step order. */
  public List<CaseDifference> all() {
    Stream<CaseDifference> ofSteps =
        Stream.concat(
                before.all().stream().map(ReviewStatus::review),
                after.all().stream().map(ReviewStatus::review))
            .distinct()
            .flatMap(id -> steps(before.review(id), after.review(id)));
    return Stream.of(
            ofSteps,
            after.all().stream().flatMap(this::ofFormerAgencies),
            actionsOfFormerAgencies())
        .flatMap(differences -> differences)
        .toList();
  }

  /** Work keeps the id of an agency that the version lacks, so comparing owners would miss it. */
  private Stream<CaseDifference> ofFormerAgencies(ReviewStatus review) {
    String name = review.type().isOfCase() ? "" : review.type().name();
    return review.due().stream()
        .filter(StepDeadline::isOpen)
        .flatMap(
            due ->
                due.agency().flatMap(this::heirOf).stream()
                    .map(
                        heir ->
                            new CaseDifference(
                                Kind.OWED_BY_OTHERS,
                                name,
                                due.stepName(),
                                due.rule().id().value(),
                                heir,
                                "",
                                false,
                                due.day(),
                                due.day())));
  }

  private Stream<CaseDifference> actionsOfFormerAgencies() {
    return after.plan().actions().stream()
        .filter(action -> action.state().isOpen())
        .flatMap(
            action ->
                heirOf(action.agency()).stream()
                    .map(
                        heir ->
                            new CaseDifference(
                                Kind.OWED_BY_OTHERS,
                                "",
                                "Open action",
                                "",
                                heir,
                                "",
                                false,
                                Optional.of(action.by()),
                                Optional.of(action.by()))));
  }

  /** Names who takes on an agency's work. Empty if the version still has that agency. */
  private Optional<String> heirOf(String agency) {
    Register agencies = to.register();
    if (agencies.agency(agency).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        agencies.successorOf(agency).isPresent()
            ? agencies.agencyName(agency)
            : "an organisation that is no longer in the policy and has no successor");
  }

  private Stream<CaseDifference> steps(
      Optional<ReviewStatus> before, Optional<ReviewStatus> after) {
    ReviewType type = before.or(() -> after).orElseThrow().type();
    String review = type.isOfCase() ? "" : type.name();
    return Stream.concat(
            after.stream().flatMap(r -> r.steps().stream()),
            before.stream().flatMap(r -> r.steps().stream()))
        .map(status -> status.step().id())
        .distinct()
        .flatMap(
            id -> {
              List<CaseDifference> found =
                  step(review, before.flatMap(r -> r.step(id)), after.flatMap(r -> r.step(id)));
              return Stream.concat(
                  found.stream(),
                  before.stream()
                      .flatMap(
                          was -> after.stream().flatMap(is -> terms(was, is, id, found).stream())));
            });
  }

  private List<CaseDifference> terms(
      ReviewStatus was, ReviewStatus is, String id, List<CaseDifference> found) {
    Optional<StepStatus> old = was.step(id).filter(step -> !step.isDone());
    Optional<StepStatus> now = is.step(id).filter(step -> !step.isDone());
    return old.isPresent() && now.isPresent()
        ? new StepTermsDiffer(
                frameworks.version(was.version()).orElseThrow(), to, was, is, before.facts())
            .of(old.get(), now.get(), found)
        : List.of();
  }

  private List<CaseDifference> step(
      String review, Optional<StepStatus> before, Optional<StepStatus> after) {
    Optional<StepStatus> was = before.filter(AssessmentDiffer::isRequired);
    Optional<StepStatus> is = after.filter(AssessmentDiffer::isRequired);
    if (was.isEmpty()) {
      return is.filter(step -> !step.isDone()).map(step -> whole(Kind.COMES, review, step)).stream()
          .toList();
    }
    if (is.isEmpty()) {
      Kind kind = was.get().isDone() ? Kind.DONE_AND_GONE : Kind.GOES;
      return List.of(whole(kind, review, was.get()));
    }
    if (was.get().isDone() != is.get().isDone()) {
      return List.of(
          was.get().isDone()
              ? whole(Kind.AGAIN, review, is.get())
              : whole(Kind.GOES, review, was.get()));
    }
    return dates(review, open(was.get()), open(is.get()));
  }

  private static boolean isRequired(StepStatus status) {
    return status.state() != State.NOT_ASKED;
  }

  private static List<StepDeadline> open(StepStatus status) {
    return status.due().stream().filter(StepDeadline::isOpen).sorted(StepDeadline.SOONEST).toList();
  }

  /** Builds the difference for a whole step, using its earliest due date. */
  private CaseDifference whole(Kind kind, String review, StepStatus step) {
    Optional<StepDeadline> due = open(step).stream().findFirst();
    boolean goes = kind == Kind.GOES || kind == Kind.DONE_AND_GONE;
    Optional<LocalDate> day = due.flatMap(StepDeadline::day);
    return new CaseDifference(
        kind,
        review,
        step.step().name(),
        step.step().rule().id().value(),
        step.step().owner().name(),
        "",
        !goes && open(step).stream().anyMatch(this::isOverdue),
        goes ? day : Optional.empty(),
        goes ? Optional.empty() : day);
  }

  /** Whether its limit has run out, which makes it due on the day of the move. */
  private boolean isOverdue(StepDeadline due) {
    return due.state() == StepDeadline.State.OVERDUE
        || (due.extendedFrom().isEmpty()
            && due.day().equals(Optional.of(LondonTime.dayOf(after.about())))
            && due.calculation()
                .filter(own -> DueDates.hasPassed(own.tooLateFrom(), after.about()))
                .isPresent());
  }

  /** Pairs deadlines by rule and owner, then the remainder by rule alone. */
  private List<CaseDifference> dates(
      String review, List<StepDeadline> before, List<StepDeadline> after) {
    List<StepDeadline> was = new ArrayList<>(before);
    List<StepDeadline> is = new ArrayList<>(after);
    List<CaseDifference> all = new ArrayList<>();
    BiPredicate<StepDeadline, StepDeadline> sameLimit =
        (a, b) -> sameRule(a, b) && a.responsibleParty().equals(b.responsibleParty());
    // A limit can have an earlier target under the same rule.
    pair(was, is, sameLimit.and((a, b) -> a.target() == b.target()))
        .forEach(both -> moved(review, both).ifPresent(all::add));
    pair(was, is, sameLimit).forEach(both -> moved(review, both).ifPresent(all::add));

    pair(was, is, AssessmentDiffer::sameRule)
        .forEach(both -> all.add(date(Kind.OWED_BY_OTHERS, review, both)));
    // A limit that was given its own wording has a new rule id.
    pair(
            was,
            is,
            (a, b) -> a.target() == b.target() && a.responsibleParty().equals(b.responsibleParty()))
        .forEach(both -> moved(review, both).ifPresent(all::add));
    was.stream()
        .filter(due -> due.day().isPresent())
        .forEach(
            due -> all.add(date(Kind.UNDATED, review, new DeadlinePair(due, due)).asRemoved()));
    is.stream()
        .filter(due -> due.day().isPresent())
        .forEach(
            due ->
                all.add(
                    date(Kind.DATED, review, new DeadlinePair(due, due)).asAdded(isOverdue(due))));
    return all;
  }

  private static boolean sameRule(StepDeadline stepDeadline, StepDeadline other) {
    return stepDeadline.rule().id().equals(other.rule().id());
  }

  /** A deadline under both versions. */
  private record DeadlinePair(StepDeadline was, StepDeadline is) {}

  private static List<DeadlinePair> pair(
      List<StepDeadline> was, List<StepDeadline> is, BiPredicate<StepDeadline, StepDeadline> same) {
    List<DeadlinePair> pairs = new ArrayList<>();
    for (StepDeadline due : List.copyOf(was)) {
      is.stream()
          .filter(other -> same.test(due, other))
          .findFirst()
          .ifPresent(
              other -> {
                pairs.add(new DeadlinePair(due, other));
                was.remove(due);
                is.remove(other);
              });
    }
    return pairs;
  }

  private Optional<CaseDifference> moved(String review, DeadlinePair both) {
    if (both.was().target() && !both.is().target() && both.is().dueBefore().isPresent()) {
      return Optional.of(date(Kind.DATED, review, both).asAdded(isOverdue(both.is())));
    }
    if (both.was().dueBefore().equals(both.is().dueBefore())) {
      return Optional.empty();
    }
    if (both.was().dueBefore().isEmpty()) {
      return Optional.of(date(Kind.DATED, review, both));
    }
    if (both.is().dueBefore().isEmpty()) {
      return Optional.of(date(Kind.UNDATED, review, both));
    }
    boolean later =
        both.is().dueBefore().orElseThrow().isAfter(both.was().dueBefore().orElseThrow());
    return Optional.of(date(later ? Kind.LATER : Kind.SOONER, review, both));
  }

  private CaseDifference date(Kind kind, String review, DeadlinePair both) {
    return new CaseDifference(
        kind,
        review,
        both.is().stepName(),
        both.is().rule().id().value(),
        both.is().responsiblePartyName(),
        switch (kind) {
          case LATER -> gapBetween(both.was(), both.is());
          case SOONER -> gapBetween(both.is(), both.was());
          default -> "";
        },
        isOverdue(both.is()) && !isOverdue(both.was()),
        both.was().day(),
        both.is().day());
  }

  /** Describes how far one due date is after the other, such as "1 working day". */
  private static String gapBetween(StepDeadline earlier, StepDeadline later) {
    return later.day().flatMap(day -> earlier.lateAt(new OnDate(day))).orElse("");
  }
}
