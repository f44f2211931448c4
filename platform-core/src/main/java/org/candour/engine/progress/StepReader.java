package org.candour.engine.progress;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Answer;
import org.candour.criteria.Criterion;
import org.candour.criteria.Finding;
import org.candour.criteria.Value;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.ruling.Prohibitions;
import org.candour.framework.Framework;
import org.candour.pathway.Choice;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Sequel;
import org.candour.pathway.Shape;
import org.candour.pathway.Step;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;
import org.candour.rule.Rule;
import org.candour.rule.Sentence;
import org.candour.time.When;
import org.candour.time.WorkingCalendar;

/**
 * Derives the status of each step of one review. Steps refer to each other, so each is computed on
 * first use and memoised.
 */
public final class StepReader {
  private final ReviewType type;
  private final ReviewRecord review;
  private final Duties duties;
  private final DecisionsTaken decisions;
  private final CaseRecord record;
  private final Prohibitions prohibitions;

  /** An ending imposed from outside; empty if only the review's own steps can end it. */
  private final Optional<Closed> ended;

  /** The steps that can end the review. */
  private final List<Step> enders;

  private final Dues dues;
  private final Map<String, Step> byId;
  private final Map<String, StepStanding> read = new HashMap<>();
  private final Ways ways = new Ways(this::of);

  public StepReader(
      Framework framework,
      ReviewType type,
      ReviewRecord review,
      CaseRecord record,
      WorkingCalendar calendar,
      Instant about,
      Map<String, DeemedAnswer> silent,
      Optional<Closed> ended) {
    this.type = type;
    this.ended = ended;
    this.review = review;
    this.duties = new Duties(review, framework.register());
    this.decisions = new DecisionsTaken(type, review, framework.ladders(), silent);
    this.record = record;
    this.enders = type.steps().stream().filter(Step::mayClose).toList();
    this.prohibitions = new Prohibitions(type, record.facts());
    this.byId = type.byId();
    Clock clock = new Clock(calendar, new Anchors(record, review, calendar, this::of));
    this.dues =
        new Dues(
            framework,
            review,
            clock,
            new MoreTime(type, review, clock),
            new LeadTime(type, this::of, calendar),
            new RungDues(review, record.facts(), calendar, about),
            this::judge,
            about);
  }

  /**
   * Returns the status of every step. Deadlines are calculated last, once all steps have been read,
   * because a limit may count from a later step, such as an endorsement that sends a decision back.
   */
  public List<StepStanding> all() {
    List<StepStanding> states = withoutRounds(type.steps().stream().map(s -> of(s.id())).toList());
    return states.stream().map(s -> s.having(dues.of(s)).plannedFor(planned(s))).toList();
  }

  /**
   * Stops a review's open-ended recurring duties once all its other steps are done. Recurring
   * duties of the case itself continue.
   */
  private List<StepStanding> withoutRounds(List<StepStanding> all) {
    boolean over =
        !type.isOfCase()
            && all.stream().anyMatch(s -> s.state() == State.MET)
            && all.stream().allMatch(s -> s.isDone() || comesRoundForEver(s.step()));
    return over
        ? all.stream()
            .map(s -> s.isDone() ? s : StepStanding.bare(s.step(), State.NOT_ASKED, List.of()))
            .toList()
        : all;
  }

  /** Returns whether the duty recurs and no remaining step can end it. */
  private boolean comesRoundForEver(Step step) {
    return step instanceof Step.Obligation duty
        && duty.again()
            .map(again -> again.until().map(id -> of(id).isDone()).orElse(true))
            .orElse(false);
  }

  private Optional<When> planned(StepStanding standing) {
    return review.planned(standing.step().id()).map(ReviewRecord.Planned::on);
  }

  /** Returns a step's deadlines. Call it only when every step they may count from can be read. */
  List<Due> dueOf(StepStanding standing) {
    return dues.of(standing);
  }

  /**
   * Returns a step's status without deadlines. A step in a dependency cycle waits for itself;
   * framework validation rejects such cycles.
   */
  StepStanding of(String id) {
    StepStanding known = read.get(id);
    if (known == null) {
      Step step = Optional.ofNullable(byId.get(id)).orElseThrow();
      read.put(id, StepStanding.bare(step, State.WAITS, List.of()));
      known = stand(step);
      read.put(id, known);
    }
    return known;
  }

  /** Returns what ended the review, if it has ended. */
  public Optional<Closed> closed() {
    return ended.or(() -> enders.stream().flatMap(step -> ends(step).stream()).findFirst());
  }

  private Optional<Closed> ends(Step step) {
    return recorded(step)
        .filter(its -> its.state() == State.MET)
        .filter(its -> its.outcome().map(step::sequel).map(Sequel::closes).orElse(false))
        .map(
            its ->
                new Closed(
                    step,
                    its.outcomeLabel().orElse(""),
                    rule(step, its),
                    its.since().orElseThrow()));
  }

  private static Rule rule(Step step, StepStanding its) {
    return step instanceof Step.Decision decision
        ? its.outcome().flatMap(decision::option).flatMap(Choice::rule).orElse(decision.rule())
        : step.rule();
  }

  /** Steps still outstanding when the review ends are no longer required. */
  private StepStanding stand(Step step) {
    StepStanding standing = whileOpen(step);
    return standing.isDone()
        ? standing
        : closed()
            .filter(closed -> !closed.spares(step))
            .map(
                closed ->
                    StepStanding.bare(step, State.NOT_ASKED, List.of(closed.reason(step.name()))))
            .orElse(standing);
  }

  private StepStanding whileOpen(Step step) {
    if (step instanceof Step.Obligation duty && duty.again().isPresent()) {
      return comingRound(duty, duty.again().get());
    }
    if (step instanceof Step.Obligation duty && !duty.guard().answered().isEmpty()) {
      return forWhoAnswered(duty);
    }
    return recorded(step)
        .orElseGet(
            () -> {
              StepStanding open = guarded(step);
              return step instanceof Step.Obligation duty
                  ? duties.answered(duty, open)
                  : step instanceof Step.Endorsement its
                      ? open.answering(decisions.sentBack(its))
                      : open;
            });
  }

  /**
   * An agency is asked as soon as it gives the qualifying answer to an earlier step. More may be
   * added until all have answered that step.
   */
  private StepStanding forWhoAnswered(Step.Obligation duty) {
    List<StepStanding> missing =
        duty.guard().answered().stream()
            .map(how -> of(how.step()))
            .filter(earlier -> !earlier.isDone())
            .toList();
    if (!missing.isEmpty()) {
      StepStanding open = duties.answered(duty, guarded(duty));
      return duties.owed(duty) ? open : open.waitingFor(List.of(comesFirst(duty, missing)));
    }
    return duties.asksAny(duty)
        ? duties.recorded(duty).orElseGet(() -> duties.answered(duty, guarded(duty)))
        : StepStanding.bare(duty, State.NOT_ASKED, List.of());
  }

  /** A recurring duty stays open until the step that ends it is met. */
  private StepStanding comingRound(Step.Obligation duty, Shape.Again again) {
    boolean over = again.until().map(id -> of(id).state() == State.MET).orElse(false);
    return over
        ? duties.recorded(duty).orElseGet(() -> StepStanding.bare(duty, State.NOT_ASKED, List.of()))
        : guarded(duty);
  }

  private Optional<StepStanding> recorded(Step step) {
    if (step instanceof Step.Decision decision) {
      return decisions.recorded(decision);
    }
    return step instanceof Step.Endorsement endorsement
        ? decisions.recorded(endorsement)
        : duties.recorded((Step.Obligation) step);
  }

  /**
   * Evaluates the guard of a step that has not been done: whether it is required, and what it is
   * waiting for.
   */
  private StepStanding guarded(Step step) {
    List<Reason> forbidden = prohibitions.against(step, Optional.empty());
    if (!forbidden.isEmpty()) {
      return StepStanding.bare(step, State.NOT_ASKED, forbidden);
    }
    Ways.Way way = ways.to(step);
    if (way.closed()) {
      return StepStanding.bare(step, State.NOT_ASKED, List.of());
    }
    List<Reason> waits = new ArrayList<>(prohibitions.notKnown(step, Optional.empty()));
    if (step.guard().onlyWhen().isPresent()) {
      Finding finding = judge(step.guard().onlyWhen().get());
      if (finding.answer() == Answer.NO) {
        return StepStanding.bare(step, State.NOT_ASKED, List.of());
      }
      if (finding.answer() == Answer.NOT_KNOWN) {
        waits.add(notKnown(step, finding));
      }
    }
    if (step instanceof Step.Endorsement endorsement) {
      endorsable(endorsement, waits);
    }
    way.first().forEach(first -> waits.add(comesFirst(step, first)));
    return StepStanding.bare(step, waits.isEmpty() ? State.OPEN : State.WAITS, waits);
  }

  /** Evaluates a criterion against the case's facts and the outcomes of the steps it refers to. */
  private Finding judge(Criterion criterion) {
    Map<String, Value> came = new HashMap<>();
    criterion
        .steps()
        .map(this::of)
        .filter(StepStanding::isDone)
        .forEach(
            its ->
                came.put(
                    Criterion.CameTo.fact(its.step().id()),
                    new Value.Choice(
                        its.state() == State.NOT_ASKED
                            ? Criterion.CameTo.NOT_ASKED
                            : its.outcome().orElse(""))));
    return criterion.judge(came.isEmpty() ? record.facts() : record.facts().with(came));
  }

  private void endorsable(Step.Endorsement step, List<Reason> waits) {
    StepStanding decision = of(step.of());
    if (decision.state() != State.MET) {
      waits.add(
          Reason.of(
                  step.rule(),
                  "There is nothing to answer yet on “"
                      + decision.step().name()
                      + "”: "
                      + words(decision.state())
                      + ".")
              .toMend("Record “" + decision.step().name() + "” first."));
    }
  }

  private Reason notKnown(Step step, Finding finding) {
    String facts = String.join("; ", finding.because(Answer.NOT_KNOWN));
    return Reason.of(
            step.rule(),
            "We cannot tell yet whether “"
                + step.name()
                + "” is asked for. First say whether this is so: "
                + facts
                + ".")
        .toMend("Record what is known about it in the facts of the case.");
  }

  /**
   * Builds the refusal saying that this prerequisite, or one of these alternatives, must be
   * completed first.
   */
  public static Reason comesFirst(Step step, List<StepStanding> any) {
    StepStanding first = any.get(0);
    String names =
        Sentence.or(any.stream().map(its -> "“" + its.step().name() + "”").distinct().toList());
    String says =
        names
            + " comes first, and "
            + (any.size() == 1 ? words(first.state()) : "none of them has been recorded")
            + ".";
    // Even a weakly enforced rule fixes the order, so skipping ahead requires a reason.
    boolean weak = step.rule().level().compareTo(Enforcement.REFUSE_UNLESS_REASON) > 0;
    Rule rule = weak ? step.rule().at(Enforcement.REFUSE_UNLESS_REASON) : step.rule();
    return Reason.of(rule, says).toMend("Record " + names + " first.");
  }

  private static String words(State state) {
    return state == State.RETURNED
        ? "it was sent back to be answered"
        : state == State.WITH_LADDER ? "those who decide it disagree" : "it has not been recorded";
  }
}
