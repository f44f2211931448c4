package org.candour.config.example;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The expectations of an example. Empty components are not checked.
 *
 * @param refused exactly the ids of the rules that refuse the action, or {@code authority}, {@code
 *     input} or {@code integrity} for a reason with no rule
 * @param marks the rules flagged, by kind of flag
 * @param sentences phrases that the response must contain
 */
record ExampleExpectations(
    Optional<Set<String>> refused,
    Map<String, Set<String>> marks,
    Deadlines deadlines,
    Progress progress,
    Meeting meeting,
    People people,
    Schedule schedule,
    Papers papers,
    Access access,
    List<String> sentences) {

  /**
   * The state of the time limits.
   *
   * @param due by rule id: a date, a timestamp, a window, or {@code not running}
   * @param overdue exactly the rules that are overdue
   * @param metLate exactly the rules whose deadlines were met late
   */
  record Deadlines(
      Map<String, String> due, Optional<Set<String>> overdue, Optional<Set<String>> metLate) {}

  /**
   * How far the review has got.
   *
   * @param tests by rule id: yes, no, not known
   * @param steps by step: waits, open, met, not asked, returned, with ladder
   * @param options by decision: the options available
   */
  record Progress(
      Map<String, String> tests, Map<String, String> steps, Map<String, Set<String>> options) {}

  /**
   * The meeting at which the action happens.
   *
   * @param quorum quorate, not quorate, not set
   * @param missing the labels of the unmet quorum requirements
   * @param vote carried, not carried, disagreement, not set
   * @param chair the posts and agencies that may chair, or {@code not set}
   */
  record Meeting(
      Optional<String> quorum,
      Optional<Set<String>> missing,
      Optional<String> vote,
      Optional<Set<String>> chair) {}

  /**
   * Who takes part.
   *
   * @param seats by body: the seats for this case with their non-default properties, such as {@code
   *     police x2 deputy} or {@code guests no vote not counted}
   * @param settles by decision: who would settle a disagreement now
   * @param tells by duty: who is notified
   * @param unheld by post that every agency must fill: the agencies where it is vacant
   */
  record People(
      Map<String, Set<String>> seats,
      Map<String, String> settles,
      Map<String, Set<String>> tells,
      Map<String, Set<String>> unheld) {}

  /**
   * What recurs.
   *
   * @param programme by rule: the status of a body's meetings, such as {@code by 2027-03-31}
   * @param duties by standing duty: its status, in the same notation
   * @param agenda by body: its agenda items on that day
   */
  record Schedule(
      Map<String, String> programme, Map<String, String> duties, Map<String, Set<String>> agenda) {}

  /**
   * The papers of the case.
   *
   * @param sees by paper: people who can see it now, or with the prefix {@code not}, who cannot
   * @param drawn by paper: the steps it is drawn from, each with its agency if it has one
   * @param entries by paper: its merged entries in order, each with its agency and date
   * @param drafts exactly the papers that are currently drafts
   */
  record Papers(
      Map<String, Set<String>> sees,
      Map<String, Set<String>> drawn,
      Map<String, List<String>> entries,
      Optional<Set<String>> drafts) {}

  /**
   * Who can see what.
   *
   * @param unseen by person: the steps that they cannot see yet
   * @param opensFor people who have access to the case
   * @param closedTo people who have no access
   * @param toDeclare by person: the declarations still required before they can see anything
   */
  record Access(
      Map<String, Set<String>> unseen,
      Set<String> opensFor,
      Set<String> closedTo,
      Map<String, Set<String>> toDeclare) {}
}
