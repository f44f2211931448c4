package org.candour.domain.learning;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.form.Field;
import org.candour.domain.rule.Rule;

/**
 * What a policy says about learning.
 *
 * @param rule the rule under which findings are gathered
 * @param themes the themes that it adds to the default list, or changes in it
 * @param surveys its own survey questions; none for an audience that gets the default ones
 */
public record LearningRules(
    Optional<Rule> rule, List<Theme> themes, Map<SurveyAudience, List<Field>> surveys) {
  public static final LearningRules DEFAULT =
      new LearningRules(Optional.empty(), List.of(), Map.of());

  public LearningRules {
    themes = List.copyOf(themes);
    surveys = Map.copyOf(surveys);
  }

  public List<Field> questions(SurveyAudience audience) {
    return surveys.getOrDefault(audience, audience.defaultQuestions());
  }
}
