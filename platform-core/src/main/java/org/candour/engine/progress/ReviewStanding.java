package org.candour.engine.progress;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.criteria.Facts;
import org.candour.criteria.Finding;
import org.candour.pathway.CriteriaTest;
import org.candour.pathway.ReviewType;
import org.candour.rule.Reason;
import org.candour.time.When;

/**
 * The status of one review.
 *
 * @param version the framework version that it uses
 * @param opened when its referral was received
 * @param tests each criteria test with its detailed result; they are advisory only
 * @param offers the available actions, with any reasons that block them
 * @param closed the outcome that ended it permanently; empty while more can be done
 * @param ended the same, or its last step once none is outstanding; in that case the review reopens
 *     if another step opens
 * @param prohibited what may not be done in it, given the case's facts
 */
public record ReviewStanding(
    String review,
    ReviewType type,
    int version,
    When opened,
    String agency,
    List<TestReport> tests,
    List<StepStanding> steps,
    List<Offer> offers,
    Optional<Closed> closed,
    Optional<Closed> ended,
    List<Reason> prohibited) {
  public ReviewStanding {
    tests = WhenRead.orCopy(tests);
    steps = List.copyOf(steps);
    offers = WhenRead.orCopy(offers);
    prohibited = List.copyOf(prohibited);
  }

  public ReviewStanding offering(List<Offer> its) {
    return new ReviewStanding(
        review, type, version, opened, agency, tests, steps, its, closed, ended, prohibited);
  }

  /** Returns a copy that notes deadlines whose responsible role is vacant. */
  public ReviewStanding owedBy(Responsible responsible) {
    return with(
        steps.stream()
            .map(s -> s.having(s.due().stream().map(d -> d.owedBy(responsible)).toList()))
            .toList());
  }

  /** Returns a copy in which no step is required any longer, for this reason. */
  ReviewStanding owedNothing(Reason why) {
    return with(steps.stream()
            .map(
                s ->
                    s.isDone()
                        ? s
                        : StepStanding.bare(s.step(), StepStanding.State.NOT_ASKED, List.of(why))
                            .answeredBy(s.byAgency()))
            .toList())
        .offering(List.of());
  }

  /** Returns a copy with the blocks from the case's disagreements applied. */
  public ReviewStanding blockedBy(Blocks blocks) {
    if (blocks.none()) {
      return this;
    }
    List<StepStanding> held =
        steps.stream()
            .map(s -> s.isDone() ? s : s.waitingFor(blocks.against(review, s, Optional.empty())))
            .toList();
    return with(held);
  }

  ReviewStanding without(List<Unseen> unseen) {
    Set<String> gone =
        unseen.stream()
            .filter(u -> u.review().equals(review))
            .map(u -> u.step().id())
            .collect(Collectors.toSet());
    return new ReviewStanding(
        review,
        type,
        version,
        opened,
        agency,
        tests,
        steps.stream().filter(s -> !gone.contains(s.step().id())).toList(),
        offers.stream().filter(o -> !gone.contains(o.step())).toList(),
        closed,
        ended,
        prohibited);
  }

  ReviewStanding withheld() {
    return new ReviewStanding(
        review,
        type,
        version,
        opened,
        agency,
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  public ReviewStanding with(List<StepStanding> its) {
    return new ReviewStanding(
        review, type, version, opened, agency, tests, its, offers, closed, ended, prohibited);
  }

  ReviewStanding testedOn(Facts facts) {
    return new ReviewStanding(
        review,
        type,
        version,
        opened,
        agency,
        tests(type, facts),
        steps,
        offers,
        closed,
        ended,
        prohibited);
  }

  public Optional<StepStanding> step(String id) {
    return steps.stream().filter(s -> s.step().id().equals(id)).findFirst();
  }

  /** Returns the deadlines of all steps. */
  public List<Due> due() {
    return steps.stream().flatMap(s -> s.due().stream()).toList();
  }

  /** A criteria test of the review type, with its result. */
  public record TestReport(CriteriaTest test, Finding finding) {}

  public static List<TestReport> tests(ReviewType type, Facts facts) {
    return new WhenRead<>(
        () ->
            type.tests().stream().map(t -> new TestReport(t, t.criterion().judge(facts))).toList());
  }
}
