package org.candour.engine;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.pathway.StepLabels;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.rule.Rule;

/** A test builder for duty steps. */
public final class DutyBuilder {
  private final String id;
  private final String name;
  private final Rule rule;
  private final Owner owner;
  private final StepGuard guard;
  private List<TimeLimit> limits = List.of();
  private List<PathwayQuestion> questions = List.of();
  private List<Option> answers = List.of();

  private Optional<String> requests = Optional.empty();
  private Optional<MeetingTask> meetingTask = Optional.empty();

  private boolean byReferral;

  public DutyBuilder(String id, String name, Rule rule, Owner owner, StepGuard guard) {
    this.id = id;
    this.name = name;
    this.rule = rule;
    this.owner = owner;
    this.guard = guard;
  }

  /** Copies the step so that it notifies these recipients. */
  static Step notifying(Step plain, Owner... whom) {
    return RecordCopy.with((Step.Obligation) plain, "recipients", List.of(whom));
  }

  /** Copies the step so that it needs prior approval from a manager of the agency. */
  static Step withManagerApproval(Step plain) {
    return RecordCopy.with((Step.Obligation) plain, "responses.agreedFirst", true);
  }

  public DutyBuilder by(TimeLimit... all) {
    limits = List.of(all);
    return this;
  }

  DutyBuilder asking(PathwayQuestion... all) {
    questions = List.of(all);
    return this;
  }

  DutyBuilder answering(String... ids) {
    answers = Stream.of(ids).map(answer -> new Option(answer, answer.replace('-', ' '))).toList();
    return this;
  }

  /** Makes requesting the returns of the given step complete this one. */
  DutyBuilder requesting(String returns) {
    requests = Optional.of(returns);
    return this;
  }

  DutyBuilder doneBy(MeetingTask task) {
    meetingTask = Optional.of(task);
    return this;
  }

  DutyBuilder doneByReferral() {
    byReferral = true;
    return this;
  }

  public Step.Obligation step() {
    return new Step.Obligation(
        id,
        name,
        rule,
        guard,
        limits,
        owner,
        questions,
        new Step.Obligation.Responses(answers, Set.of(), false),
        List.of(),
        new Step.Obligation.Completion(
            byReferral,
            Optional.empty(),
            Optional.empty(),
            meetingTask,
            requests,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        StepLabels.NONE);
  }
}
