package org.candour.config.example;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.MeetingProgramme;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.frequency.Occurrences;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.quorum.vote.Ballot;

/**
 * An operation in an example. Required questions that the example omits are answered automatically,
 * so that it states only what it tests.
 */
sealed interface ExampleCommand {

  /**
   * Answers to questions.
   *
   * @param given the answers that the example supplies
   * @param without the questions deliberately left unanswered
   */
  record Answers(Map<String, Value> given, Set<String> without) {
    static Answers filled() {
      return new Answers(Map.of(), Set.of());
    }
  }

  /**
   * How a person attends a meeting. With no attendance class, they attend as a member or deputy
   * according to their appointment.
   */
  record Part(Optional<AttendanceClass> as, MeetingMode mode) {
    static Part inRoomAs(AttendanceClass as) {
      return new Part(Optional.of(as), MeetingMode.IN_ROOM);
    }
  }

  /**
   * The attendance and votes at a meeting.
   *
   * @param present the attendance, by person
   * @param votes whether to cast votes even if the body does not normally vote
   */
  record Meeting(
      Map<String, Part> present,
      Set<String> against,
      Set<String> abstain,
      Set<String> silent,
      Set<String> interests,
      Optional<String> chair,
      Optional<String> business,
      boolean votes,
      Optional<Ballot> casting) {

    /**
     * Returns this meeting chaired by the given person, who is added as in attendance if not
     * already present.
     */
    Meeting chairedBy(String personName) {
      Map<String, Part> attendees = new LinkedHashMap<>(present);
      attendees.putIfAbsent(personName, Part.inRoomAs(AttendanceClass.IN_ATTENDANCE));
      return new Meeting(
          attendees,
          against,
          abstain,
          silent,
          interests,
          Optional.of(personName),
          business,
          votes,
          casting);
    }
  }

  /** Does nothing; the example only inspects the current state. */
  record Look() implements ExampleCommand {}

  /** Makes a referral. With no agency, the first eligible one refers. */
  record Refer(String type, Optional<String> agency, Answers answers) implements ExampleCommand {}

  /** Records facts. */
  record Say(Map<String, Value> facts) implements ExampleCommand {}

  /** Names agencies as involved. */
  record Involve(Set<String> agencies) implements ExampleCommand {}

  /** Completes a duty. */
  record Do(String step, Optional<String> answer, Optional<String> agency, Answers answers)
      implements ExampleCommand {}

  /** Adds items to the case's lists. */
  record Add(List<ExampleLists.Item> items) implements ExampleCommand {}

  /** Records a step for one person, who is counted from 1 in the step's list. */
  record ContactOne(String step, int person, String outcome, Optional<String> note)
      implements ExampleCommand {}

  /** Schedules a step, such as the meeting for a decision. */
  record Plan(String step, LocalDate on) implements ExampleCommand {}

  /** Makes a decision, at a meeting if a body decides. */
  record Decide(String step, String option, Optional<Meeting> meeting, Answers answers)
      implements ExampleCommand {}

  /** Gives an endorser's response, at a meeting if the example says who answers for a body. */
  record Endorse(String step, String outcome, Optional<Meeting> meeting, Answers answers)
      implements ExampleCommand {
    Endorse(String step, String outcome, Answers answers) {
      this(step, outcome, Optional.empty(), answers);
    }
  }

  /** Extends a deadline. */
  record Extend(String step, String rule, LocalDate until) implements ExampleCommand {}

  /** Raises a disagreement about a decision. */
  record Disagree(String step) implements ExampleCommand {}

  /**
   * Escalates a disagreement, at a meeting if a body escalates it. With no level, it goes to the
   * next.
   */
  record Escalate(String step, Optional<String> level, Optional<Meeting> meeting)
      implements ExampleCommand {}

  /** Settles a disagreement at its current level, at a meeting if that level is a body. */
  record Settle(String step, String option, Optional<Meeting> meeting, Answers answers)
      implements ExampleCommand {}

  /** Records meetings as held or scheduled, without further detail. */
  record Hold(Map<String, List<MeetingProgramme.Held>> meetings) implements ExampleCommand {}

  /** Records standing duties as done or scheduled. */
  record Fulfil(Map<String, List<Occurrences.Time>> done) implements ExampleCommand {}

  /** Records an occasion, by default today. */
  record Occur(String occasion, Optional<LocalDate> on) implements ExampleCommand {}

  /**
   * Records an event about access to the case.
   *
   * @param operation asked, given, refused, ended, conflict, conflict ended or declared
   * @param until the last day of the access granted
   */
  record Access(
      String operation, String person, Optional<LocalDate> until, Set<String> declarations)
      implements ExampleCommand {}

  /** Proposes an appointment, with the answers as the appointee's declarations. */
  record Appoint(Appointment appointment, Map<String, Value> declared) implements ExampleCommand {}

  /** Holds a meeting with no case on the agenda. */
  record Meet(String body, Meeting meeting) implements ExampleCommand {}

  /**
   * Completes all the prerequisites of a step automatically.
   *
   * @param taking the option, outcome or answer to choose, by step
   */
  record Reach(String step, Map<String, String> taking) implements ExampleCommand {}

  /** Writes the review's report, leaving these questions unanswered, and has it signed off. */
  record SignOff(Set<String> without) implements ExampleCommand {}

  /** An action on one of a review's documents. */
  record OnDocument(DocumentActions.Kind kind, String document) implements ExampleCommand {}

  /** An action on a review's candidates, reviewer or costs. */
  sealed interface Commissioning extends ExampleCommand {}

  /** Records a candidate, who meets every criterion unless the answers say otherwise. */
  record Propose(String name, long pence, Optional<String> answer, Answers answers)
      implements Commissioning {}

  /** Appoints the candidate with this name, who can then act under it. */
  record Choose(String name, Optional<String> reason) implements Commissioning {}

  /** Records a budget or a cost. */
  record Spend(CommissionEvent.CostKind kind, long pence) implements Commissioning {}
}
