package org.candour.config.pathway;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.Body;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.quorum.Quorum;
import org.candour.domain.quorum.QuorumNotSet;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.CountingConvention;
import org.candour.domain.time.Days;
import org.candour.domain.time.Limit;
import org.candour.domain.time.WorkingDays;
import org.candour.engine.progress.FirstLimit;

/** Short descriptions of a step, for cards and tables. */
public record StepSummary(Framework framework, ReviewType review, Step step) {
  public static final String NOT_SET = "Not set";

  /** Returns the name in task lists if the policy gives one, otherwise the step's own name. */
  public String name() {
    return step.labels().task().orElse(step.name());
  }

  public String owner() {
    return Sentence.capitalise(step.owner().name());
  }

  /**
   * Returns the time limits that the engine applies: the step's own, those counted back from a
   * later step, and those of the case duty for which it is another name.
   */
  public List<TimeLimit> limits() {
    return Stream.of(step.limits(), review.impliedLimits(step.id()), limitsOfCaseDuty())
        .flatMap(List::stream)
        .toList();
  }

  private List<TimeLimit> limitsOfCaseDuty() {
    return step.sameAs()
        .flatMap(id -> framework.ofCase().flatMap(duties -> duties.step(id)))
        .map(Step::limits)
        .orElse(List.of());
  }

  /** Describes the time limits that set a due date or, if there are none, the first other limit. */
  public String deadline() {
    return statedDeadline().orElse(NOT_SET);
  }

  /** The same as {@link #deadline}, but empty if no limit applies. */
  public Optional<String> statedDeadline() {
    return deadlineOfEachItem().or(this::deadlineOfLimits);
  }

  private Optional<String> deadlineOfLimits() {
    List<TimeLimit> limits = limits();
    List<TimeLimit> dated = limits.stream().filter(limit -> limit.shape().hasDeadline()).toList();
    boolean alsoLocal = dated.stream().anyMatch(limit -> !limit.rule().national());
    List<String> deadlines =
        dated.stream()
            .map(
                limit ->
                    limit(limit)
                        + (alsoLocal && limit.rule().national() ? " (national limit)" : ""))
            .distinct()
            .toList();
    return deadlines.isEmpty()
        ? limits.stream().findFirst().map(this::limit)
        : Optional.of(String.join(". ", deadlines));
  }

  /**
   * A time limit in words.
   *
   * @param assumed what the policy assumes where its source is unclear; otherwise empty
   */
  public record FullDeadline(String text, String assumed) {}

  /**
   * Describes each time limit where there is room to do so in full: with the policy's own words for
   * what starts it, and labelled as local or national if there are both. A decision with no
   * national limit of its own is given the one for sending it.
   */
  public List<FullDeadline> deadlinesInFull() {
    List<TimeLimit> dated = limits().stream().filter(limit -> limit.shape().hasDeadline()).toList();
    List<FullDeadline> later =
        dated.stream().anyMatch(limit -> limit.rule().national())
            ? List.of()
            : nationalAfterwards();
    if (dated.isEmpty()) {
      String none = limits().stream().findFirst().map(limit -> limit(limit, true)).orElse(NOT_SET);
      return Stream.concat(Stream.of(new FullDeadline(none, "")), later.stream()).toList();
    }
    boolean both =
        !later.isEmpty()
            || dated.stream().map(limit -> limit.rule().national()).distinct().count() > 1;
    return Stream.concat(
            dated.stream().map(limit -> inFull(limit, both ? origin(limit) : "", "")),
            later.stream())
        .distinct()
        .toList();
  }

  /** Returns the national limits of the later steps that say whether the review was on time. */
  private List<FullDeadline> nationalAfterwards() {
    return FirstLimit.stepsOf(review).stream()
        .filter(later -> !later.equals(step) && review.precedes(step.id(), later.id()))
        .flatMap(
            later ->
                later.limits().stream()
                    .filter(limit -> limit.rule().national() && limit.shape().hasDeadline())
                    .map(
                        limit ->
                            inFull(
                                limit,
                                origin(limit),
                                ", to " + Sentence.uncapitalise(later.taskName()))))
        .toList();
  }

  private FullDeadline inFull(TimeLimit limit, String prefix, String suffix) {
    return new FullDeadline(
        prefix + limit(limit, true) + suffix, limit.rule().assumed().orElse(""));
  }

  private static String origin(TimeLimit limit) {
    return limit.rule().national() ? "National: " : "Local: ";
  }

  /** Returns those whose recommendation the step waits for. */
  public List<String> recommenders() {
    return StepGraph.links(step).stream()
        .flatMap(link -> review.step(link.step()).stream())
        .filter(earlier -> earlier instanceof Step.Decision decision && decision.recommends())
        .map(earlier -> earlier.owner().name())
        .distinct()
        .toList();
  }

  /** A step that is repeated for one of these lists takes its dates from the items. */
  private Optional<String> deadlineOfEachItem() {
    StepItems items = step.items();
    if (items.isFor(StepItems.ForEach.PROMISE)) {
      return Optional.of("The date promised to the family");
    } else if (items.isFor(StepItems.ForEach.URGENT_CONCERN)) {
      return Optional.of("The day that the concern is raised");
    }
    return items
        .checkAfterMonths()
        .map(months -> Plural.count(months, "month") + " after each action is completed");
  }

  /** Describes one of the step's time limits. */
  public String limit(TimeLimit limit) {
    return limit(limit, false);
  }

  private String limit(TimeLimit limit, boolean inFull) {
    return Sentence.capitalise(shape(limit.shape(), inFull))
        + (limit.target() ? " (target)" : "")
        + (limit.onlyWhen().isPresent() ? " (some cases)" : "");
  }

  /** Describes what the step waits for. */
  public String after() {
    List<After> either = step.guard().either();
    List<String> parts = new ArrayList<>();
    List<After> links = StepGraph.links(step);
    links.stream()
        .filter(link -> !either.contains(link))
        // Waiting for an outcome of a step implies waiting for the step.
        .filter(
            link ->
                !link.outcomes().isEmpty()
                    || links.stream()
                        .noneMatch(
                            other ->
                                other.step().equals(link.step()) && !other.outcomes().isEmpty()))
        .map(this::link)
        .forEach(parts::add);
    if (!either.isEmpty()) {
      parts.add(Sentence.or(either.stream().map(this::link).toList()));
    }
    return parts.isEmpty() ? "The referral" : Sentence.and(parts);
  }

  /** Returns the number of questions in words; empty if there are none. */
  public String form() {
    return step.askedQuestions().isEmpty() ? "" : questions(step.askedQuestions().size());
  }

  /** Says what makes a duty need no work from anyone; empty for any other step. */
  public String notATask() {
    if (step instanceof Step.Obligation duty && duty.completion().replacedBy().isPresent()) {
      return "Replaced by " + duty.completion().replacedBy().get().keyword();
    }
    return step.doneWith().map(other -> "Done with " + quoted(other)).orElse("");
  }

  /** Says who can refer a case for a review type. */
  public static String referrers(ReviewType review) {
    List<String> names = review.referral().by().stream().map(Owner::name).toList();
    return names.isEmpty() ? "Any agency" : Sentence.capitalise(Sentence.or(names));
  }

  /** Counts the case details and questions on a review type's referral form. */
  public static int referralQuestions(ReviewType review) {
    Set<String> ids = new HashSet<>(review.referral().facts());
    review.referral().askedQuestions().forEach(question -> ids.add(question.field().id()));
    return ids.size();
  }

  public static String questions(int count) {
    return Plural.count(count, "question");
  }

  /** Returns the quorum of the panel that takes a decision; empty for any other step. */
  public String quorum() {
    return step instanceof Step.Decision decision && step.owner() instanceof Owner.OfBody body
        ? Optional.ofNullable(framework.bodies().get(body.body()))
            .map(constitution -> quorum(constitution.on(decision.business()).quorum()))
            .orElse("")
        : "";
  }

  public static String quorum(Quorum quorum) {
    return quorum instanceof QuorumNotSet unset && !unset.adopted()
        ? NOT_SET
        : quorum.displayText();
  }

  /** Returns those notified; empty if the step is not a notice. */
  public String notifies() {
    return step instanceof Step.Obligation duty
        ? Sentence.capitalise(Sentence.and(duty.recipientNames()))
        : "";
  }

  /** Describes how an outcome ends the review or loops back; empty if the review just continues. */
  public String effect(String outcome) {
    List<String> repeated =
        StepGraph.repeatedAfter(step, outcome).stream()
            .filter(id -> !id.equals(step.id()))
            .map(this::quoted)
            .toList();
    if (step.goesBack(outcome)) {
      return repeated.isEmpty()
          ? "Is decided again"
          : "Goes back to " + Sentence.and(repeated) + ", then is decided again";
    }
    if (!repeated.isEmpty()) {
      return "Goes back to " + Sentence.and(repeated);
    }
    return step.effect(outcome).closes() ? "Ends the review" + exception(outcome) : "";
  }

  /** Returns the clause that says when an outcome does not end the review after all, if any. */
  public String exception(String outcome) {
    List<String> steps = step.effect(outcome).unlessDone().stream().map(this::quoted).toList();
    return steps.isEmpty() ? "" : ", unless " + Sentence.or(steps) + " has been done";
  }

  private String link(After link) {
    List<String> outcomes =
        review.step(link.step()).map(StepGraph::outcomes).orElse(List.of()).stream()
            .filter(outcome -> link.outcomes().contains(outcome.id()))
            .map(Option::label)
            .toList();
    return quoted(link.step()) + (outcomes.isEmpty() ? "" : " (" + Sentence.or(outcomes) + ")");
  }

  private String quoted(String id) {
    return "“"
        + review
            .step(id)
            .map(other -> new StepSummary(framework, review, other).name())
            .orElse(Sentence.ofId(id))
        + "”";
  }

  private String shape(TimeLimitShape shape, boolean inFull) {
    if (shape instanceof TimeLimitShape.Within within) {
      return within(within, inFull);
    } else if (shape instanceof TimeLimitShape.Between between) {
      return between.window().displayText() + " after " + event(between.anchor(), inFull);
    } else if (shape instanceof TimeLimitShape.Earliest earliest) {
      return Sentence.or(earliest.of().stream().map(each -> within(each, inFull)).toList())
          + ", whichever is first";
    } else if (shape instanceof TimeLimitShape.Ahead ahead) {
      return amount(ahead.gap().gap()) + " before " + event(ahead.anchor(), inFull);
    } else if (shape instanceof TimeLimitShape.Again again) {
      return again.recurrence().displayText();
    } else if (shape instanceof TimeLimitShape.SetByCase byCase) {
      return inFull ? byCase.explanation() : "set for each case";
    }
    return shape.describe(this::quoted).message().replaceFirst("^It ", "").replaceFirst("\\.$", "");
  }

  private static String amount(Limit limit) {
    return limit.skippingClosures().displayText();
  }

  private String within(TimeLimitShape.Within within, boolean inFull) {
    Limit limit = within.limit().skippingClosures();
    String event = event(within.anchor(), inFull);
    if (limit.equals(new Days(0)) || (limit instanceof WorkingDays none && none.count() == 0)) {
      boolean named =
          within.anchor() instanceof DeadlineAnchor.NextMeeting
              || within.anchor() instanceof DeadlineAnchor.AnsweredDate;
      return (named ? "by " : "the same day as ") + event;
    }
    return limit instanceof WorkingDays days
            && days.counting() == CountingConvention.RECEIPT_IS_DAY_1
        ? "working day " + days.count() + (inFull ? ", where day 1 is when " : " from ") + event
        : limit.since(event);
  }

  private String event(DeadlineAnchor anchor, boolean inFull) {
    if (anchor instanceof DeadlineAnchor.Referral) {
      return inFull ? anchor.name() : "the referral";
    } else if (anchor instanceof DeadlineAnchor.Request) {
      return "the request";
    } else if (anchor instanceof DeadlineAnchor.DelayStart) {
      return "the start of the delay";
    } else if (anchor instanceof DeadlineAnchor.StepMet met) {
      return quoted(met.step());
    } else if (anchor instanceof DeadlineAnchor.StepPlanned planned) {
      return "the planned date of " + quoted(planned.step());
    } else if (anchor instanceof DeadlineAnchor.NextMeeting meeting) {
      return "the first meeting of the "
          + framework.body(meeting.body()).map(Body::name).orElse(meeting.body())
          + " after "
          + event(meeting.after(), inFull);
    } else if (anchor instanceof DeadlineAnchor.FirstOf first) {
      return "the first of "
          + Sentence.and(first.events().stream().map(each -> event(each, inFull)).toList());
    } else if (anchor instanceof DeadlineAnchor.LastOf last) {
      return "the last of "
          + Sentence.and(last.events().stream().map(each -> event(each, inFull)).toList());
    }
    return anchor.name();
  }
}
