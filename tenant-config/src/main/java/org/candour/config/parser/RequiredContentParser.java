package org.candour.config.parser;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Rule;

/**
 * Parses a document or clause under {@code must contain}. The user must confirm that it is included
 * before completing the step.
 */
record RequiredContentParser(FrameworkParseContext context, Rule rule) {
  /**
   * Builds the confirmation question from a bare name, or from a section with its own rule and
   * condition.
   */
  PathwayQuestion ask(YamlNode node) {
    return YamlSection.read(named(node), context.frameworkErrors(), this::ask);
  }

  private static YamlNode named(YamlNode node) {
    return node instanceof YamlNode.Text
        ? new YamlNode.Keys(
            node.location(), java.util.Map.of("name", new YamlNode.Entry(node.location(), node)))
        : node;
  }

  private PathwayQuestion ask(YamlSection section) {
    context.names().checkIdFormat(section);
    Optional<Criterion> when = new CriterionParser(context).parseOptional(section, "when");
    Field field =
        new Field(
            section.id(),
            "Have you included “" + section.text("name") + "”?",
            Optional.empty(),
            FieldKind.YES_NO,
            List.of(),
            false);
    PathwayQuestion question =
        new PathwayQuestion(
            field,
            Optional.of(context.rules().optionalRule(section).orElse(rule)),
            Set.of(),
            when,
            Set.of("yes"));
    return QuestionListParser.replacement(context, section)
        .map(question::replacedBy)
        .orElse(question);
  }
}
