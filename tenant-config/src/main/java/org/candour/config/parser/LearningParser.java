package org.candour.config.parser;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.form.Field;
import org.candour.domain.learning.LearningRules;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.learning.Theme;
import org.candour.domain.learning.Themes;

/** Parses a framework's themes and survey questions. */
public record LearningParser(FrameworkParseContext context) {
  public LearningRules learning(YamlSection root) {
    return root.subsection("learning", this::read).orElse(LearningRules.DEFAULT);
  }

  private LearningRules read(YamlSection section) {
    Map<SurveyAudience, List<Field>> surveys = new EnumMap<>(SurveyAudience.class);
    for (SurveyAudience audience : SurveyAudience.values()) {
      Map<String, Field> questions =
          section.subsections("questions for " + audience.code(), this::question);
      if (!questions.isEmpty()) {
        surveys.put(audience, List.copyOf(questions.values()));
      }
    }
    return new LearningRules(
        context.rules().optionalRule(section),
        List.copyOf(section.subsections("themes", this::theme).values()),
        surveys);
  }

  private Theme theme(YamlSection section) {
    checkId(section);
    Optional<YamlNode.Text> countsAs = section.optionalText("counts as");
    countsAs
        .filter(id -> Themes.DEFAULT.find(id.text()).isEmpty())
        .ifPresent(
            id ->
                context
                    .names()
                    .reportUnresolved(
                        "default theme",
                        id,
                        Themes.DEFAULT.all().stream().map(Theme::id).collect(Collectors.toSet())));
    return new Theme(
        section.id(),
        section.text("name"),
        section.flag("retired", false),
        section.flag("priority", false),
        countsAs.map(YamlNode.Text::text));
  }

  private Field question(YamlSection section) {
    checkId(section);
    return SurveyAudience.question(
        section.id(), section.text("name"), new FieldParser(context).options(section, "one of"));
  }

  private void checkId(YamlSection section) {
    context.names().checkIdFormat(section);
  }
}
