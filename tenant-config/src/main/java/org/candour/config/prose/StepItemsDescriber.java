package org.candour.config.prose;

import org.candour.domain.pathway.PlanRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/** Describes how a step is repeated, and the list that it fills. */
record StepItemsDescriber(Step step, ClauseCollector clauses) {

  void addStatements() {
    StepItems items = step.items();
    items.forEach().ifPresent(list -> add("for each", "When", repeated(list)));
    if (items.anyNumberOfTimes()) {
      add("any number of times", "When", "This can be recorded any number of times.");
    }
    if (items.reportsOnActions()) {
      add(
          "reports on actions",
          "When",
          "This continues until it has been done after the last action is closed. Later steps can start after the first time.");
    }
    items
        .checkAfterMonths()
        .ifPresent(
            months ->
                add(
                    "check after",
                    "When",
                    "Each check is due "
                        + Plural.count(months, "month")
                        + " after the action was done, unless another date is booked."));
    items.makes().ifPresent(list -> add("makes", "Responsibility", made(list)));
    addPlanRules(items.plan());
    step.choiceOfCandidate()
        .ifPresent(
            question ->
                add(
                    "asks",
                    "Responsibility",
                    "Only the candidate named under "
                        + FrameworkDisplayNames.quoted(question.field().label())
                        + " can be appointed."));
    step.questions().stream()
        .filter(items::replaces)
        .forEach(
            question ->
                add(
                    "asks",
                    "Responsibility",
                    "The list answers "
                        + FrameworkDisplayNames.quoted(question.field().label())
                        + ", so the form does not ask it."));
  }

  private void addPlanRules(PlanRules plan) {
    if (!plan.actionTypes().isEmpty()) {
      add(
          "action types",
          "Responsibility",
          "Each action has one of these types, the first unless another is chosen: "
              + Sentence.or(
                  plan.actionTypes().stream()
                      .map(type -> FrameworkDisplayNames.quoted(type.label()))
                      .toList())
              + ".");
    }
    plan.forType()
        .ifPresent(
            type ->
                add(
                    "for actions of type",
                    "When",
                    "This covers the actions of the type "
                        + FrameworkDisplayNames.quoted(Sentence.ofId(type))
                        + ". It is needed whenever there is one, whatever its other conditions."));
    if (plan.sayHow()) {
      add(
          "each says how",
          "Responsibility",
          "Each recommendation must say what practice needs to change, and how.");
    }
  }

  private static String repeated(StepItems.ForEach list) {
    return switch (list) {
      case FAMILY_MEMBER ->
          "This is recorded for each member of the family, or the reason why not.";
      case PRACTITIONER -> "This is recorded for each practitioner, or the reason why not.";
      case URGENT_CONCERN ->
          "This is needed for each urgent concern that an agency raises, on the same day.";
      case GOOD_PRACTICE ->
          "This is needed whenever a finding is marked as good practice, whatever its other conditions.";
      case PROMISE -> "This is needed for each promise to the family, by the date promised.";
      case ACTION ->
          "This is completed when the owner of every action has accepted it or reported on it.";
      case COMPLETED_ACTION ->
          "This is needed for each completed action that has a measure of success.";
      case UNCHANGED_RESULT ->
          "This is needed whenever an impact check finds that practice is unchanged.";
    };
  }

  private static String made(StepItems.Makes list) {
    return switch (list) {
      case RECOMMENDATIONS -> "The review's recommendations must be listed first.";
      case ACTIONS ->
          "Each recommendation must first have an action or a reason for having none, and each action a measure of success.";
      case FAMILY_CONTACT -> "Naming the family contact completes this task.";
      case LEARNING_EVENT ->
          "Agencies are invited to a learning event and name who will come. Recording attendance completes this task.";
      case PARTICIPANT_SURVEY ->
          "Sending each participant a link to the survey completes this task.";
      case MANAGER_SURVEY ->
          "Sending each participant's manager a link to the survey completes this task.";
    };
  }

  private void add(String key, String topic, String statement) {
    clauses.forKey(key).addStatement(step.rule(), topic, statement);
  }
}
