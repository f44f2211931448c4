package org.candour.config.example;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.error.SourceLocation;
import org.candour.domain.body.Actor;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.MeetingProgramme;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.validation.Proposal;

/** Test fixture: one review in the pure engine, whose steps are taken as an example takes them. */
public final class PlayedReview {
  public static final LocalDate BEFORE_REFERRAL = LocalDate.of(2026, 3, 1);

  private static final SourceLocation NOWHERE = new SourceLocation("", 1, 1);
  private static final Optional<String> REASON = Optional.of("Invented.");

  private final ExampleRun run;
  private final Example example;
  private final ReviewType type;

  private PlayedReview(ExampleRun run, Example example, ReviewType type) {
    this.run = run;
    this.example = example;
    this.type = type;
  }

  /** Refers a case with these facts; empty if it is refused. */
  public static Optional<PlayedReview> refer(
      Framework framework, ReviewType type, Map<String, Value> facts) {
    ExampleAction referral =
        action(
            new ExampleCommand.Refer(
                type.id(),
                Optional.empty(),
                optionalAnswers(type, type.referral().questions(), BEFORE_REFERRAL)),
            Optional.empty(),
            REASON);
    Example example =
        new Example(
            "played",
            "Played",
            NOWHERE,
            Set.of(),
            Optional.empty(),
            List.of(),
            Set.of(),
            Optional.of(type.id()),
            facts,
            List.of(),
            referral,
            null);
    PlayedReview played =
        new PlayedReview(
            new ExampleRun(framework, BankHolidays.of(BankHolidays.ENGLAND_AND_WALES), example),
            example,
            type);
    ExampleAction byUnit =
        action(referral.command(), Optional.of(played.run.businessUnitMember()), REASON);
    return Stream.of(referral, byUnit)
            .anyMatch(action -> played.perform(action).refused().isEmpty())
        ? Optional.of(played)
        : Optional.empty();
  }

  public ReviewStatus status() {
    return run.status(type.id());
  }

  public StepStatus status(String step) {
    return status().step(step).orElseThrow();
  }

  /** Returns the status of a duty of the case itself. */
  public StepStatus caseDuty(String step) {
    return run.status().caseDuties().orElseThrow().step(step).orElseThrow();
  }

  public CaseFile caseFile() {
    return run.caseFile();
  }

  public Instant now() {
    return run.now();
  }

  public PlayedReview copy() {
    return new PlayedReview(run.copy(), example, type);
  }

  public void waitDays(int days) {
    run.advanceTo(Optional.of(run.now().plus(Duration.ofDays(days))));
  }

  /** Takes a step, with a reason in case one is needed. Returns why it was refused, if it was. */
  public List<String> take(Step step, String outcome) {
    request(step);
    if (step.owner() instanceof Owner.EachInvolvedAgency
        && status(step.id()).agencies().isEmpty()) {
      return List.of("No agency is shown as owing it.");
    }
    EngineReply reply = attempt(step, outcome, Optional.empty(), REASON);
    if (step.items().fills(StepItems.Makes.ACTIONS) && !reply.refused().isEmpty()) {
      // An action that was agreed before its recommendation does not answer it.
      perform(new ExampleCommand.Add(List.of(ExampleLists.Item.ACTION)));
    }
    if (step.items().reportsOnActions()
        && run.status().plan().actions().stream().anyMatch(action -> action.state().isOpen())) {
      perform(new ExampleCommand.Add(List.of(ExampleLists.Item.COMPLETED_ACTION)));
    }
    if (!step.guard().separations().isEmpty()) {
      for (Appointment other : run.appointments().all()) {
        if (!reply.refused().isEmpty()
            && attempt(step, outcome, Optional.of(other.person().value()), REASON)
                .refused()
                .isEmpty()) {
          return List.of();
        }
      }
    }
    return reply.refused().stream().map(Reason::message).toList();
  }

  /**
   * Returns whether a step would be accepted now, with no reason given and no breach or gap
   * flagged.
   */
  public boolean accepts(Step step, String outcome) {
    EngineReply reply = copy().attempt(step, outcome, Optional.empty(), Optional.empty());
    return reply.refused().isEmpty()
        && reply.marks().stream()
            .noneMatch(
                flag -> flag.kind() == EntryFlag.Kind.BREACH || flag.kind() == EntryFlag.Kind.GAP);
  }

  /** Completes all that a step waits for. Returns why that was refused, if it was. */
  public List<String> reach(String step) {
    return perform(action(new ExampleCommand.Reach(step, Map.of()), Optional.empty(), REASON))
        .refused()
        .stream()
        .map(Reason::message)
        .toList();
  }

  /** Returns an act of the business unit, for a test to put to the engine. */
  public Proposal act(JournalEvent event) {
    return proposal(event, new AtInstant(now()), EntryBasis.ACT);
  }

  /** Returns an entry that the business unit could make now, about what happened on a day. */
  public Proposal report(JournalEvent event, LocalDate day) {
    return proposal(event, new OnDate(day), EntryBasis.REPORT);
  }

  private Proposal proposal(JournalEvent event, EventTime happened, EntryBasis basis) {
    return new Proposal(
        List.of(event),
        happened,
        now(),
        new Actor(ExamplePeople.person(run.businessUnitMember()), "somebody"),
        basis,
        Optional.empty());
  }

  public ReviewDocuments documents() {
    return ReviewDocuments.of(status(), run.caseFile().journal());
  }

  /** Attaches another version, if the review still takes one. */
  public void attach(ReviewDocument document) {
    perform(new ExampleCommand.OnDocument(DocumentActions.Kind.ATTACH, document.id()));
  }

  /** Asks an agency for a step that each involved agency owes, unless one has been asked. */
  public void request(Step step) {
    if (step.owner() instanceof Owner.EachInvolvedAgency
        && status(step.id()).agencies().isEmpty()) {
      perform(new ExampleCommand.Involve(Set.of(firstAgency())));
    }
  }

  /** Lists a relative and a practitioner, to whom the steps for each person are then owed. */
  public void listPeople() {
    perform(
        new ExampleCommand.Add(
            List.of(ExampleLists.Item.FAMILY_MEMBER, ExampleLists.Item.PRACTITIONER)));
  }

  /** Adds the item or the overspend without which a step would not arise. */
  public void giveRiseTo(Step step) {
    if (step.guard().onlyWhen().filter(Criterion.FigureIs.class::isInstance).isPresent()) {
      perform(new ExampleCommand.Spend(CommissionEvent.CostKind.BUDGET, 100));
      perform(new ExampleCommand.Spend(CommissionEvent.CostKind.INVOICE, 200));
    }
    if (step.items().isFor(StepItems.ForEach.UNCHANGED_RESULT)) {
      perform(new ExampleCommand.Add(List.of(ExampleLists.Item.UNCHANGED_RESULT)));
    } else if (step.items().isFor(StepItems.ForEach.GOOD_PRACTICE)) {
      perform(new ExampleCommand.Add(List.of(ExampleLists.Item.FINDING_OF_GOOD_PRACTICE)));
    } else if (step.items().isFor(StepItems.ForEach.COMPLETED_ACTION)) {
      perform(new ExampleCommand.Add(List.of(ExampleLists.Item.COMPLETED_ACTION)));
    }
  }

  /** Records the meetings, dates and delay that a limit needs before it can run. */
  public void setDatesFor(Step step, TimeLimit limit) {
    LocalDate day = run.today().plusDays(30);
    request(step);
    if (limit.shape() instanceof TimeLimitShape.SetByCase) {
      perform(new ExampleCommand.Extend(step.id(), limit.rule().id().value(), day));
    }
    if (limit.shape().anchors().stream()
        .flatMap(DeadlineAnchor::parts)
        .anyMatch(DeadlineAnchor.DelayStart.class::isInstance)) {
      startDelay(day);
    }
    for (DeadlineAnchor anchor : limit.shape().anchors()) {
      if (anchor instanceof DeadlineAnchor.StepPlanned planned) {
        // The first may be too early for a lead time.
        Stream.of(day, day.plusDays(60))
            .forEach(on -> perform(new ExampleCommand.Plan(planned.step(), on)));
      } else if (anchor instanceof DeadlineAnchor.NextMeeting meeting) {
        run.recordMeetings(
            Map.of(meeting.body(), List.of(new MeetingProgramme.Held(day, MeetingMode.IN_ROOM))));
        for (Step item : type.steps()) {
          if (item.owner() instanceof Owner.OfBody body && body.body().equals(meeting.body())) {
            run.submit(
                example.when(),
                run.businessUnitMember(),
                List.of(
                    new ProgressEvent.DecisionScheduled(
                        run.review(type.id()),
                        item.id(),
                        body.body(),
                        "booked",
                        item.id(),
                        new OnDate(day),
                        Map.of())));
          }
        }
      }
    }
  }

  private void startDelay(LocalDate reviewBy) {
    run.submit(
        example.when(),
        run.businessUnitMember(),
        List.of(
            new DelayEvent.DelayStarted(
                run.review(type.id()),
                DelayKind.INQUEST,
                run.today(),
                reviewBy,
                Map.of(DelayEvent.REASON, new Value.Text("Invented.")))));
  }

  private EngineReply attempt(
      Step step, String outcome, Optional<String> by, Optional<String> why) {
    request(step);
    ExampleCommand command = command(step, outcome);
    EngineReply reply = perform(action(command, by, why));
    if (why.isPresent()
        && command instanceof ExampleCommand.Decide decide
        && decide.meeting().isPresent()) {
      // Some facts give two people the same seat, and then one must stay away.
      for (String absent : new TreeSet<>(decide.meeting().get().present().keySet())) {
        if (!reply.refused().isEmpty()
            && perform(action(without(absent, decide), by, why)).refused().isEmpty()) {
          return EngineReply.empty();
        }
      }
    }
    return reply;
  }

  private static ExampleCommand without(String absent, ExampleCommand.Decide decide) {
    ExampleCommand.Meeting full = decide.meeting().orElseThrow();
    Map<String, ExampleCommand.Part> present = new LinkedHashMap<>(full.present());
    present.remove(absent);
    return new ExampleCommand.Decide(
        decide.step(),
        decide.option(),
        Optional.of(
            new ExampleCommand.Meeting(
                present,
                Set.of(),
                Set.of(),
                Set.of(),
                Set.of(),
                full.chair(),
                full.business(),
                full.votes(),
                full.casting())),
        decide.answers());
  }

  private ExampleCommand command(Step step, String outcome) {
    if (step.opens().isPresent() && status(step.id()).state() == StepStatus.State.OPEN) {
      return new ExampleCommand.Refer(
          step.opens().get(), Optional.empty(), ExampleCommand.Answers.filled());
    }
    ExampleCommand.Answers answers = optionalAnswers(type, step.questions(), run.today());
    boolean open = status(step.id()).state() == StepStatus.State.OPEN;
    if (open && step.items().isFor(StepItems.ForEach.ACTION)) {
      return new ExampleCommand.Add(List.of(ExampleLists.Item.ACCEPTED_ACTION));
    }
    if (open && step.items().isFor(StepItems.ForEach.COMPLETED_ACTION)) {
      return new ExampleCommand.Add(List.of(ExampleLists.Item.IMPROVED_RESULT));
    }
    if (step instanceof Step.Obligation) {
      StepStatus status = status(step.id());
      Optional<String> agency =
          step.owner() instanceof Owner.ByAgency
              ? status.agencies().stream()
                  .filter(id -> !status.byAgency().containsKey(id))
                  .sorted()
                  .findFirst()
                  .or(() -> Optional.of(firstAgency()))
              : Optional.empty();
      return new ExampleCommand.Do(
          step.id(), Optional.of(outcome).filter(id -> !id.isEmpty()), agency, answers);
    }
    if (step instanceof Step.Endorsement) {
      return new ExampleCommand.Endorse(step.id(), outcome, answers);
    }
    Optional<ExampleCommand.Meeting> meeting =
        step.owner() instanceof Owner.OfBody body
            ? Optional.of(new ExampleMeetingRunner(run).fullAttendance(body.body()))
            : Optional.empty();
    return new ExampleCommand.Decide(step.id(), outcome, meeting, answers);
  }

  private String firstAgency() {
    return run.framework().agencies().keySet().iterator().next();
  }

  private void perform(ExampleCommand command) {
    perform(action(command, Optional.empty(), REASON));
  }

  private EngineReply perform(ExampleAction action) {
    try {
      return new ExampleActionRunner(run, example).perform(action);
    } catch (InvalidExampleException refusedSetup) {
      return EngineReply.refusing(List.of(Reason.input("step", refusedSetup.getMessage())));
    }
  }

  private static ExampleAction action(
      ExampleCommand command, Optional<String> by, Optional<String> why) {
    return new ExampleAction(
        NOWHERE, Optional.empty(), by, Optional.empty(), why, Optional.empty(), command);
  }

  /**
   * Answers the questions that set a deadline, and the retired ones that an integration may send.
   */
  private static ExampleCommand.Answers optionalAnswers(
      ReviewType type, List<PathwayQuestion> questions, LocalDate today) {
    Map<String, Value> answers = new HashMap<>();
    type.steps().stream()
        .flatMap(step -> step.limits().stream())
        .flatMap(limit -> limit.shape().anchors().stream())
        .filter(DeadlineAnchor.AnsweredDate.class::isInstance)
        .map(anchor -> ((DeadlineAnchor.AnsweredDate) anchor).question())
        .filter(id -> questions.stream().anyMatch(question -> question.field().id().equals(id)))
        .forEach(id -> answers.put(id, new Value.Moment(new OnDate(today.plusYears(2)))));
    questions.stream()
        .filter(question -> !question.isAsked() && !question.isAnsweredInReport())
        .filter(question -> question.onlyFor().isEmpty())
        .map(PathwayQuestion::field)
        .filter(field -> field.kind() == FieldKind.NARRATIVE)
        .forEach(field -> answers.put(field.id(), new Value.Text("Invented.")));
    return new ExampleCommand.Answers(answers, Set.of());
  }
}
