package org.candour.config.parser;

import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.PlanRules;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.StepItems.ForEach;
import org.candour.domain.pathway.StepItems.Makes;

/** Parses the keys that repeat a step or make it fill a list. */
record StepItemsParser(FrameworkParseContext context) {
  private static final KeywordSet<ForEach> LISTS =
      new KeywordSet<>(ForEach.FAMILY_MEMBER)
          .and("family member", ForEach.FAMILY_MEMBER)
          .and("practitioner", ForEach.PRACTITIONER)
          .and("promise", ForEach.PROMISE)
          .and("urgent concern", ForEach.URGENT_CONCERN)
          .and("action", ForEach.ACTION)
          .and("completed action", ForEach.COMPLETED_ACTION)
          .and("unchanged result", ForEach.UNCHANGED_RESULT)
          .and("finding of good practice", ForEach.GOOD_PRACTICE);
  private static final KeywordSet<Makes> MADE =
      new KeywordSet<>(Makes.ACTIONS)
          .and("recommendations", Makes.RECOMMENDATIONS)
          .and("actions", Makes.ACTIONS)
          .and("family contact", Makes.FAMILY_CONTACT)
          .and("learning event", Makes.LEARNING_EVENT)
          .and("survey of participants", Makes.PARTICIPANT_SURVEY)
          .and("survey of managers", Makes.MANAGER_SURVEY);
  private static final KeywordSet<Integer> MONTHS =
      new KeywordSet<>(6)
          .and("1 month", 1)
          .and("3 months", 3)
          .and("6 months", 6)
          .and("12 months", 12);

  StepItems items(YamlSection step) {
    return new StepItems(
        keyword(step, "for each", LISTS),
        step.flag("any number of times", false),
        step.flag("reports on actions", false),
        keyword(step, "check after", MONTHS),
        keyword(step, "makes", MADE),
        step.texts("in place of").stream().map(YamlNode.Text::text).collect(Collectors.toSet()),
        new PlanRules(
            new FieldParser(context).options(step, "action types"),
            step.optionalString("for actions of type"),
            step.flag("each says how", false)));
  }

  private <T> Optional<T> keyword(YamlSection step, String key, KeywordSet<T> keywords) {
    return step.optionalText(key)
        .map(text -> keywords.of(Optional.of(text), context.frameworkErrors()));
  }
}
