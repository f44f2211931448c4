package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.form.Field;
import org.candour.domain.learning.LearningRules;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.learning.Theme;
import org.candour.domain.learning.Themes;
import org.candour.domain.rule.Sentence;

/** Describes how findings are gathered, and lists the policy's own themes and survey questions. */
record LearningDescriber(FrameworkDisplayNames displayNames) {
  private static final String AT = "learning";

  private LearningRules learning() {
    return displayNames.framework().learning();
  }

  PolicyChapter chapter() {
    ClauseCollector clauses = new ClauseCollector(displayNames, AT);
    learning()
        .rule()
        .ifPresent(
            rule ->
                clauses.addStatement(
                    rule,
                    "Findings",
                    "Any review or other business can record findings at any time. Each has themes, and says whether it is good practice and whether it has been found before."));
    return clauses.chapter(AT, "Learning");
  }

  List<Glossary.Term> themes() {
    return learning().themes().stream()
        .map(theme -> Glossary.Term.of(theme.name(), describe(theme), AT + ".themes." + theme.id()))
        .toList();
  }

  private static String describe(Theme theme) {
    List<String> parts = new ArrayList<>();
    parts.add(
        Themes.DEFAULT
            .find(theme.id())
            .map(standard -> "The default theme " + FrameworkDisplayNames.quoted(standard.name()))
            .orElse("Added to the default themes"));
    theme
        .countsAs()
        .ifPresent(
            id ->
                parts.add(
                    "Also counts as "
                        + FrameworkDisplayNames.quoted(Themes.DEFAULT.get(id).name())));
    if (theme.priority()) {
      parts.add("A priority");
    }
    if (theme.retired()) {
      parts.add("Retired, so it stays only on earlier records");
    }
    return String.join(". ", parts);
  }

  List<Glossary.Term> questions() {
    List<Glossary.Term> terms = new ArrayList<>();
    for (SurveyAudience audience : SurveyAudience.values()) {
      for (Field question : learning().surveys().getOrDefault(audience, List.of())) {
        String answers =
            question.options().isEmpty()
                ? "an optional comment"
                : Sentence.or(
                    question.options().stream()
                        .map(option -> FrameworkDisplayNames.quoted(option.label()))
                        .toList());
        terms.add(
            Glossary.Term.of(
                question.label(),
                "For " + audience.code() + ", who answer with " + answers,
                AT + ".questions for " + audience.code() + "." + question.id()));
      }
    }
    return terms;
  }
}
