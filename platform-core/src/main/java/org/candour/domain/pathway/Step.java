package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.RecordFigure;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.Replacement;
import org.candour.domain.rule.Rule;

/** One step of a review's pathway. */
public sealed interface Step permits Step.Obligation, Step.Decision, Step.Endorsement {
  /** Returns the id, unique within the review type. */
  String id();

  /** Returns the name by which rules and explanations refer to the step. */
  String name();

  /** Returns how the step is presented. */
  StepLabels labels();

  /** Returns the name for task lists, headings, buttons and emails. */
  default String taskName() {
    return labels().task().orElseGet(() -> TaskNames.of(name()));
  }

  /** Returns the name for the history and for lists of completed steps. */
  default String doneName() {
    return labels().done().orElse(name());
  }

  /** Whether it needs only answers and a date: no outcome, agency or document. */
  default boolean needsOnlyAnswers() {
    return this instanceof Obligation duty
        && duty.answers().isEmpty()
        && !(owner() instanceof Owner.ByAgency)
        && questions().stream().noneMatch(PathwayQuestion::isDocument);
  }

  /** Returns the governing rule. */
  Rule rule();

  /** Returns the conditions under which the step applies and can begin. */
  StepGuard guard();

  /** Returns the lists that the step is repeated for or fills. */
  default StepItems items() {
    return guard().items();
  }

  /** Returns the time limits, each with its own rule. */
  List<TimeLimit> limits();

  /** Returns the party that owes or decides the step. */
  Owner owner();

  /** Returns every question that can be answered on completion, including replaced ones. */
  List<PathwayQuestion> questions();

  /** Whether the members of the body that owns it are asked to respond, in place of a meeting. */
  default boolean withoutMeeting() {
    return false;
  }

  /** Returns the questions that a form may ask. */
  default List<PathwayQuestion> askedQuestions() {
    return questions().stream().filter(PathwayQuestion::isAsked).toList();
  }

  /** Whether it is a duty that is no longer required, though an integration may still record it. */
  default boolean isReplaced() {
    return this instanceof Obligation duty
        && (duty.completion().replacedBy().isPresent() || sameAs().isPresent());
  }

  /** Returns the case duty that has taken this duty's place. An entry for either completes both. */
  default Optional<String> sameAs() {
    return this instanceof Obligation duty ? duty.completion().sameAs() : Optional.empty();
  }

  /** Whether it is put to every agency by a request in which the business unit selects others. */
  default boolean letsAgenciesBeLeftOut() {
    return owner() instanceof Owner.EveryAgency every
        && every.withInvolved()
        && guard().answered().isEmpty();
  }

  /** Whether it is a duty that notifies the national Panel. */
  default boolean tellsNationalPanel() {
    return this instanceof Obligation duty
        && duty.recipients().stream().anyMatch(Owner::isNationalPanel);
  }

  /** Returns the step whose first entry completes this duty, which is then never a task. */
  default Optional<String> doneWith() {
    return this instanceof Obligation duty ? duty.completion().doneWith() : Optional.empty();
  }

  /** Whether it is a duty that a group meets by meeting about the case, any number of times. */
  default boolean isRepeatableMeeting() {
    return this instanceof Obligation duty
        && duty.metByMeetingOf().isPresent()
        && items().anyNumberOfTimes();
  }

  /** Returns the type of review whose opening in the same case completes this duty. */
  default Optional<String> opens() {
    return this instanceof Obligation duty ? duty.completion().opens() : Optional.empty();
  }

  /** Returns the outcome with which the review that this duty opens is already decided. */
  default Optional<String> decidedAs() {
    return this instanceof Obligation duty ? duty.completion().decidedAs() : Optional.empty();
  }

  /** Whether this is a decision, and the option leaves it to be taken again. */
  default boolean goesBack(String option) {
    return this instanceof Decision decision
        && decision.option(option).filter(DecisionOption::goesBack).isPresent();
  }

  default boolean signsOffDocument() {
    return questions().stream().anyMatch(ask -> ask.document().signsOff().isPresent());
  }

  /** Returns the effect of this outcome on the review, apart from enabling later steps. */
  default OutcomeEffect effect(String outcome) {
    if (this instanceof Decision decision) {
      return decision.option(outcome).map(DecisionOption::effect).orElse(OutcomeEffect.none());
    }
    return this instanceof Endorsement endorsement
        ? endorsement
            .outcome(outcome)
            .map(EndorsementOutcome::outcomeEffect)
            .orElse(OutcomeEffect.none())
        : OutcomeEffect.none();
  }

  /**
   * Whether its owner has to read the whole review: to decide, to endorse, or to carry the review
   * out. Sending a notice, or answering for one agency, needs less.
   */
  default boolean needsWholeReview() {
    if (!(this instanceof Obligation duty)) {
      return true;
    }
    boolean named =
        owner() instanceof Owner.HolderOf
            || owner() instanceof Owner.OfBody
            || owner() instanceof Owner.ChairOf;
    return named && duty.recipients().isEmpty();
  }

  /** Returns whether the step applies only while this figure meets a test. */
  default boolean dependsOn(RecordFigure figure) {
    Optional<Criterion> condition = guard().onlyWhen();
    return condition.isPresent() && condition.get().figures().anyMatch(figure::equals);
  }

  /** Returns whether the quotes or the costs of the review open this step. */
  default boolean concernsCosts() {
    return dependsOn(RecordFigure.CANDIDATES)
        || dependsOn(RecordFigure.SPENT)
        || dependsOn(RecordFigure.BUDGET);
  }

  /** Returns whether any outcome ends the review. */
  default boolean mayClose() {
    if (this instanceof Decision decision) {
      return decision.options().stream().anyMatch(o -> o.effect().closes());
    }
    return this instanceof Endorsement endorsement
        && endorsement.outcomes().stream().anyMatch(o -> o.outcomeEffect().closes());
  }

  /** Returns the conditions that restrict individual parts of the step to certain cases. */
  default Stream<Criterion> partConditions() {
    return Stream.of(
            limits().stream().flatMap(limit -> limit.onlyWhen().stream()),
            guard().reasons().stream().flatMap(reason -> reason.onlyWhen().stream()),
            this instanceof Decision decision
                ? decision.businessWhen().stream()
                : Stream.<Criterion>empty())
        .flatMap(conditions -> conditions);
  }

  /** Returns the step's recurrence, if any. */
  default Optional<TimeLimitShape.Again> recurrence() {
    for (TimeLimit limit : limits()) {
      if (limit.shape() instanceof TimeLimitShape.Again again) {
        return Optional.of(again);
      }
    }
    return Optional.empty();
  }

  /**
   * A duty that an owner must perform.
   *
   * @param recipients who is notified by it; empty if it is not a notice
   */
  record Obligation(
      String id,
      String name,
      Rule rule,
      StepGuard guard,
      List<TimeLimit> limits,
      Owner owner,
      List<PathwayQuestion> questions,
      Responses responses,
      List<Owner> recipients,
      Completion completion,
      StepLabels labels)
      implements Step {
    public Obligation {
      limits = List.copyOf(limits);
      if (owner instanceof Owner.ByAgency) {
        questions = DefaultReturnQuestion.addIfMissing(questions, responses.answers());
      }
      questions = List.copyOf(questions);
      recipients = List.copyOf(recipients);
    }

    /**
     * How the owner may respond.
     *
     * @param answers the possible responses, which never include silence; empty if it is simply
     *     done or not
     * @param involving the responses by which an agency declares itself involved; it is then
     *     treated like a named agency
     * @param agreedFirst whether an agency's response needs approval from one of its managers other
     *     than the author
     */
    public record Responses(List<Option> answers, Set<String> involving, boolean agreedFirst) {
      public Responses {
        answers = List.copyOf(answers);
        involving = Set.copyOf(involving);
      }
    }

    /**
     * The other work that completes the duty.
     *
     * @param byReferral whether the referral itself completes it
     * @param doneOn the fact that dates a duty completed by the referral; while it is unknown, the
     *     date of the referral is used
     * @param publishes what it publishes, if publishing a release completes it
     * @param meetingTask the preparation for a meeting that completes it, if any
     * @param requests the step whose returns it requests; sending that request completes it
     * @param appoints the post that it fills for this review only
     * @param doneWith the step whose first entry completes it
     * @param replacedBy what has taken its place, if it is no longer required
     * @param sameAs the case duty for which it is another name
     * @param opens the type of review whose opening in the same case completes it
     * @param decidedAs the outcome with which that review is already decided
     */
    public record Completion(
        boolean byReferral,
        Optional<String> doneOn,
        Optional<PublicationRules> publishes,
        Optional<MeetingTask> meetingTask,
        Optional<String> requests,
        Optional<String> appoints,
        Optional<String> doneWith,
        Optional<Replacement> replacedBy,
        Optional<String> sameAs,
        Optional<String> opens,
        Optional<String> decidedAs) {

      /** Whether no other work completes the duty. */
      public boolean isByHand() {
        return !byReferral
            && Stream.of(
                    publishes, meetingTask, requests, appoints, doneWith, replacedBy, sameAs, opens)
                .allMatch(Optional::isEmpty);
      }
    }

    public List<Option> answers() {
      return responses.answers();
    }

    public Set<String> involving() {
      return responses.involving();
    }

    public boolean agreedFirst() {
      return responses.agreedFirst();
    }

    public boolean byReferral() {
      return completion.byReferral();
    }

    public Optional<String> doneOn() {
      return completion.doneOn();
    }

    public Optional<PublicationRules> publishes() {
      return completion.publishes();
    }

    public Optional<MeetingTask> meetingTask() {
      return completion.meetingTask();
    }

    public Optional<String> requests() {
      return completion.requests();
    }

    public Optional<String> appoints() {
      return completion.appoints();
    }

    /** Returns the decision for whose meeting this kind of preparation completes the duty. */
    public Optional<String> completedBy(MeetingTask.Kind kind) {
      return meetingTask().filter(task -> task.kind() == kind).map(MeetingTask::decision);
    }

    /** Returns the id of the body whose meetings on the case complete the duty. */
    public Optional<String> metByMeetingOf() {
      return completedBy(MeetingTask.Kind.HELD);
    }

    /** Returns the names of those notified. */
    public List<String> recipientNames() {
      return recipients.stream().map(Owner::name).toList();
    }

    /**
     * Returns whether this response is complete by itself: it is not the first option, which
     * supplies the requested information, and no mandatory question applies to it.
     */
    public boolean needsNoDetails(String answer) {
      return !answers().get(0).id().equals(answer)
          && askedQuestions().stream()
              .filter(question -> question.rule().isPresent())
              .allMatch(
                  question ->
                      !question.onlyFor().isEmpty() && !question.onlyFor().contains(answer));
    }

    /** Whether the response with this label, as a status or paper gives it, is a nil return. */
    public boolean isNilReturn(String label) {
      return answers().stream()
          .anyMatch(option -> option.label().equals(label) && needsNoDetails(option.id()));
    }
  }

  /**
   * A decision by a body or post holder.
   *
   * @param escalationPath the escalation path for disagreements; empty if not set
   * @param recommends whether it is only a recommendation to the next decision maker
   * @param business its kind of business for the deciding body; empty for general business
   * @param businessWhen the cases in which it is of that kind; empty means all
   */
  record Decision(
      String id,
      String name,
      Rule rule,
      StepGuard guard,
      List<TimeLimit> limits,
      Owner owner,
      List<PathwayQuestion> questions,
      List<DecisionOption> options,
      Optional<String> escalationPath,
      boolean recommends,
      Optional<String> business,
      Optional<Criterion> businessWhen,
      boolean withoutMeeting,
      StepLabels labels)
      implements Step {
    public Decision {
      limits = List.copyOf(limits);
      questions = List.copyOf(questions);
      options = List.copyOf(options);
    }

    /** Creates a decision on general business. */
    public Decision(
        String id,
        String name,
        Rule rule,
        StepGuard guard,
        List<TimeLimit> limits,
        Owner owner,
        List<PathwayQuestion> questions,
        List<DecisionOption> options,
        Optional<String> escalationPath,
        boolean recommends) {
      this(
          id,
          name,
          rule,
          guard,
          limits,
          owner,
          questions,
          options,
          escalationPath,
          recommends,
          Optional.empty(),
          Optional.empty(),
          false,
          StepLabels.NONE);
    }

    /**
     * Returns the kind of business for these facts. While the condition is unknown, the special
     * kind applies.
     */
    public Optional<String> businessIn(Facts facts) {
      return business.filter(
          kind -> businessWhen.map(c -> c.evaluate(facts).answer() != Answer.NO).orElse(true));
    }

    /** Explains why the kind of business cannot be determined yet; empty if it can. */
    public Optional<String> whyBusinessUnknown(Facts facts) {
      return businessWhen
          .filter(c -> !c.readsErased(facts))
          .map(c -> c.evaluate(facts))
          .filter(found -> found.answer() == Answer.NOT_KNOWN)
          .map(Finding::why);
    }

    public Optional<DecisionOption> option(String option) {
      return options.stream().filter(o -> o.id().equals(option)).findFirst();
    }
  }

  /**
   * A response to a decision by a second person or body that does not own it.
   *
   * @param of the decision it responds to
   * @param silence what happens if there is no response by the deadline
   * @param returns how many times it may return the decision; empty if unlimited
   */
  record Endorsement(
      String id,
      String name,
      Rule rule,
      StepGuard guard,
      List<TimeLimit> limits,
      Owner owner,
      List<PathwayQuestion> questions,
      String of,
      List<EndorsementOutcome> outcomes,
      NoResponseRule silence,
      Optional<Integer> returns,
      boolean withoutMeeting,
      StepLabels labels)
      implements Step {
    public Endorsement {
      limits = List.copyOf(limits);
      questions = List.copyOf(questions);
      outcomes = List.copyOf(outcomes);
    }

    /** Returns the outcome implied by no response, or empty if the review waits. */
    public Optional<EndorsementOutcome> deemedOutcome() {
      if (silence == NoResponseRule.AGREES) {
        return first(EndorsementOutcome.Effect.PASSES);
      }
      if (silence == NoResponseRule.REFUSES) {
        return first(EndorsementOutcome.Effect.RETURNS);
      }
      return Optional.empty();
    }

    private Optional<EndorsementOutcome> first(EndorsementOutcome.Effect effect) {
      return outcomes.stream().filter(o -> o.effect() == effect).findFirst();
    }

    /** Returns whether this many returns reach the limit. */
    public boolean returnLimitReached(int times) {
      return returns.map(maximum -> times >= maximum).orElse(false);
    }

    /** Returns the outcomes as options for a body to choose between at a meeting. */
    public List<DecisionOption> options() {
      return outcomes.stream()
          .map(
              o ->
                  new DecisionOption(
                      o.id(),
                      o.label(),
                      Optional.empty(),
                      Optional.empty(),
                      Set.of(),
                      Optional.empty(),
                      OutcomeEffect.none()))
          .toList();
    }

    public Optional<EndorsementOutcome> outcome(String outcome) {
      return outcomes.stream().filter(o -> o.id().equals(outcome)).findFirst();
    }
  }

  /** Returns the question with which a step that considers the candidates chooses one. */
  default Optional<PathwayQuestion> choiceOfCandidate() {
    return questions().stream()
        .filter(ask -> ask.field().kind() == FieldKind.PERSON && dependsOn(RecordFigure.CANDIDATES))
        .findFirst();
  }
}
