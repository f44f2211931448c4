package org.candour.domain.pathway;

import java.util.Optional;
import java.util.Set;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.learning.SurveyAudience;

/**
 * How a step relates to the lists of a case: the one it is repeated for, and the one it fills.
 *
 * @param anyNumberOfTimes whether a duty can be recorded again after it has been completed
 * @param reportsOnActions whether a duty stays open until it is done after the last action closes
 * @param checkAfterMonths how long after an action is done its impact check is due
 * @param replaced the ids of the questions that the list replaces. Forms omit them, but an
 *     integration may still answer them
 */
public record StepItems(
    Optional<ForEach> forEach,
    boolean anyNumberOfTimes,
    boolean reportsOnActions,
    Optional<Integer> checkAfterMonths,
    Optional<Makes> makes,
    Set<String> replaced,
    PlanRules plan) {

  public static final StepItems NONE =
      new StepItems(
          Optional.empty(),
          false,
          false,
          Optional.empty(),
          Optional.empty(),
          Set.of(),
          PlanRules.NONE);

  public StepItems {
    replaced = Set.copyOf(replaced);
  }

  /** A list that a step is repeated for. */
  public enum ForEach {
    FAMILY_MEMBER,
    PRACTITIONER,
    PROMISE,
    ACTION,
    URGENT_CONCERN,
    COMPLETED_ACTION,
    UNCHANGED_RESULT,
    GOOD_PRACTICE;

    public boolean isPeople() {
      return this == FAMILY_MEMBER || this == PRACTITIONER;
    }
  }

  /** What has to be in the case before a step is complete. */
  public enum Makes {
    RECOMMENDATIONS,
    ACTIONS,
    FAMILY_CONTACT,
    LEARNING_EVENT,
    PARTICIPANT_SURVEY,
    MANAGER_SURVEY
  }

  /** Returns the list of people that the step is repeated for, if any. */
  public Optional<ForEach> people() {
    return forEach.filter(ForEach::isPeople);
  }

  public boolean isFor(ForEach list) {
    return forEach.equals(Optional.of(list));
  }

  public boolean fills(Makes list) {
    return makes.equals(Optional.of(list));
  }

  /** Returns who the step surveys, if it follows up a course. */
  public Optional<SurveyAudience> survey() {
    return fills(Makes.PARTICIPANT_SURVEY)
        ? Optional.of(SurveyAudience.PARTICIPANTS)
        : Optional.of(SurveyAudience.MANAGERS).filter(audience -> fills(Makes.MANAGER_SURVEY));
  }

  /** Whether the step is carried out by holding a learning event or sending a survey. */
  public boolean concernsLearning() {
    return fills(Makes.LEARNING_EVENT) || survey().isPresent();
  }

  /** Whether the step agrees recommendations or actions. */
  public boolean makesPlan() {
    return fills(Makes.RECOMMENDATIONS) || fills(Makes.ACTIONS);
  }

  /** Whether the step is carried out by contacting people. */
  public boolean concernsContacts() {
    return people().isPresent() || isFor(ForEach.PROMISE) || fills(Makes.FAMILY_CONTACT);
  }

  /** Whether the list takes the place of this question. */
  public boolean replaces(PathwayQuestion question) {
    return replaced.contains(question.field().id());
  }

  /** Whether the step is carried out on the page of each action. */
  public boolean concernsEachAction() {
    return isFor(ForEach.ACTION) || isFor(ForEach.COMPLETED_ACTION);
  }
}
