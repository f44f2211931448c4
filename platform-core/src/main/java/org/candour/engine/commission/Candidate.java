package org.candour.engine.commission;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.CommissionEvent.CandidateRecorded;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.domain.journal.CommissionEvent.CostRecorded;
import org.candour.domain.journal.CommissionEvent.ReviewerAppointed;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Step;

/** A person who could lead a review, with the sequence number of their entry. */
public record Candidate(long sequence, CandidateRecorded recorded) {
  /** Returns the questions of an appointing step that are asked about each candidate. */
  public static List<PathwayQuestion> criteria(Step step, Facts facts) {
    return step.questions().stream()
        .filter(question -> isCriterion(question) && question.applies("", facts))
        .toList();
  }

  private static boolean isCriterion(PathwayQuestion question) {
    return question.field().kind() == FieldKind.YES_NO && question.onlyFor().isEmpty();
  }

  /** Returns the step's questions that remain to be answered if this candidate is chosen. */
  public List<PathwayQuestion> remainingQuestions(Step step, Facts facts) {
    return step.questions().stream()
        .filter(question -> !isCriterion(question) && question.field().kind() != FieldKind.PERSON)
        .filter(question -> question.applies(recorded.answer().orElse(""), facts))
        .toList();
  }

  /** Returns all answers to the step: the candidate's own, then those given with the choice. */
  public Map<String, Value> answersTo(Step step, Map<String, Value> given) {
    Map<String, Value> answers = new HashMap<>(given);
    answers.remove(CommissionEvent.REASON);
    for (PathwayQuestion question : step.questions()) {
      String id = question.field().id();
      if (question.field().kind() == FieldKind.PERSON) {
        answers.put(id, new Value.Text(name()));
      } else if (isCriterion(question)) {
        answers.remove(id);
        answer(question).ifPresent(value -> answers.put(id, value));
      }
    }
    return answers;
  }

  public Optional<Value> answer(PathwayQuestion criterion) {
    return Optional.ofNullable(recorded.answers().get(criterion.field().id())).map(Value::open);
  }

  /** Returns whether the answer is not the one wanted: yes, unless the policy requires no. */
  public boolean fails(PathwayQuestion criterion) {
    Value wanted = new Value.YesNo(!criterion.mustBe().equals(Set.of("no")));
    return answer(criterion).filter(value -> !value.equals(wanted)).isPresent();
  }

  public String name() {
    return recorded.displayTextOf(CommissionEvent.NAME);
  }

  public boolean isErased() {
    return recorded.answers().values().stream()
        .anyMatch(value -> value.open() instanceof Value.Erased);
  }

  public Optional<String> address() {
    return Optional.of(recorded.displayTextOf(CommissionEvent.ADDRESS))
        .filter(address -> !address.isEmpty());
  }

  public String notes() {
    return recorded.displayTextOf(CommissionEvent.NOTES);
  }

  public Value.Money quote() {
    return new Value.Money(recorded.pence());
  }

  /**
   * Returns the events that appoint this candidate: the appointment, the step unless it is already
   * complete, and a commitment for their quote.
   *
   * @param given the reason for the choice, and the answers to the step's remaining questions
   */
  public List<JournalEvent> appointment(
      Step.Obligation step, boolean stepDone, String commission, Map<String, Value> given) {
    String review = recorded.review();
    List<JournalEvent> events = new ArrayList<>();
    events.add(
        new ReviewerAppointed(
            review, step.id(), step.appoints().orElseThrow(), commission, sequence, given));
    if (!stepDone) {
      events.add(
          new ProgressEvent.StepDone(
              review, step.id(), Optional.empty(), recorded.answer(), answersTo(step, given)));
    }
    if (recorded.pence() > 0) {
      events.add(
          new CostRecorded(
              review,
              CostKind.COMMITMENT,
              recorded.pence(),
              Optional.empty(),
              Map.of(CommissionEvent.DESCRIPTION, new Value.Text("Reviewer’s fee, as quoted"))));
    }
    return events;
  }

  /** Returns whether an answer names this candidate, with or without an email address. */
  public boolean isNamedBy(Value answer) {
    String own = plain(name());
    String given = plain(answer.open().displayText());
    return given.equals(own)
        || (given.startsWith(own + " ")
            && given.contains("@")
            && !given.substring(own.length() + 1).contains(" "));
  }

  private static String plain(String text) {
    return text.toLowerCase(Locale.UK).replaceAll("[\\s,<>()]+", " ").strip();
  }
}
