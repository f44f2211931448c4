package org.candour.config.parser;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.form.DocumentRules;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.Prefill;
import org.candour.domain.form.Replacement;
import org.candour.domain.rule.Rule;

/**
 * Parses the questions asked at one point. A question with a fact's id and no name asks for that
 * fact, and its answer becomes the fact's value. Any other question needs its own id.
 */
record QuestionListParser(FrameworkParseContext context) {

  /** Parses {@code asks}. A question's {@code for} may name only the given options. */
  List<PathwayQuestion> questions(YamlSection section, Set<String> options) {
    List<Reference> references = new ArrayList<>();
    Map<String, PathwayQuestion> questions =
        section.subsections("asks", s -> ask(s, options, references));
    for (Reference reference : references) {
      Set<String> others = new HashSet<>(questions.keySet());
      others.remove(reference.from());
      if (!others.contains(reference.to().text())) {
        context.names().reportUnresolved("question", reference.to(), others);
      }
    }
    return List.copyOf(questions.values());
  }

  /** One question naming another, which is checked once all of them are read. */
  private record Reference(String from, YamlNode.Text to) {}

  private PathwayQuestion ask(
      YamlSection section, Set<String> options, List<Reference> references) {
    Optional<Field> fact = section.has("name") ? Optional.empty() : context.fact(section.id());
    Field field = fact.orElseGet(() -> question(section));
    Optional<Rule> rule = context.rules().optionalRule(section);
    Optional<Criterion> when = new CriterionParser(context).parseOptional(section, "when");
    Optional<YamlNode.Text> alternative = section.optionalText("unless answered");
    alternative.ifPresent(id -> references.add(new Reference(section.id(), id)));
    return new PathwayQuestion(
        field,
        rule,
        forOptions(section, options),
        when,
        mustBe(section, field),
        each(section, field),
        alternative.map(YamlNode.Text::text),
        prefill(section, field),
        section.flag("newly required", false),
        document(section, references),
        replacement(context, section));
  }

  /** Parses {@code replaced by}, of a question, a confirmation or a duty. */
  static Optional<Replacement> replacement(FrameworkParseContext context, YamlSection section) {
    return KeywordSet.REPLACEMENTS.of(
        section.optionalText("replaced by"), context.frameworkErrors());
  }

  /** {@code DocumentCheck} verifies the steps, and that the question takes a document. */
  private DocumentRules document(YamlSection section, List<Reference> references) {
    List<YamlNode.Text> covered = section.texts("covers");
    covered.forEach(id -> references.add(new Reference(section.id(), id)));
    List<YamlNode.Text> commenters = section.texts("comments from");
    List<YamlNode.Text> bodies =
        commenters.stream().filter(who -> !who.text().equals("each involved agency")).toList();
    return new DocumentRules(
        section.optionalString("signs off"),
        section.strings("template"),
        section.strings("linked from"),
        context.names().checkAll(SymbolKind.BODY, bodies),
        bodies.size() < commenters.size(),
        covered.stream().map(YamlNode.Text::text).toList());
  }

  private Optional<Prefill> prefill(YamlSection section, Field field) {
    Optional<YamlNode.Text> keyword = section.optionalText("prefill");
    Optional<Prefill> prefill =
        keyword.flatMap(text -> KeywordSet.PREFILLS.of(keyword, context.frameworkErrors()));
    if (prefill.filter(source -> source.kind() != field.kind()).isPresent()) {
      section.reportError(
          Kind.NOT_TOGETHER,
          "prefill",
          "“" + field.label() + "”, which takes another kind of answer");
    }
    return prefill;
  }

  /**
   * Parses {@code one for each}: the fact whose every row needs a row here. Both must be repeating
   * groups.
   */
  private Optional<Field> each(YamlSection section, Field field) {
    Optional<YamlNode.Text> id = section.optionalText("one for each");
    id.ifPresent(text -> context.names().check(SymbolKind.FACT, text));
    Optional<Field> fact = id.flatMap(text -> context.fact(text.text()));
    Stream.concat(fact.stream(), fact.stream().map(candidate -> field))
        .filter(candidate -> candidate.parts().isEmpty())
        .limit(1)
        .forEach(
            candidate ->
                section.reportError(
                    Kind.NOT_TOGETHER,
                    "one for each",
                    "“" + candidate.label() + "”, which takes one"));
    return fact;
  }

  /**
   * Parses a standalone question. A section with none of a question's keys is treated as a
   * reference to a fact.
   */
  private Field question(YamlSection section) {
    FieldParser part = new FieldParser(context);
    if (context.fact(section.id()).isPresent()) {
      context.report(
          section.location(), Kind.NAME_TWICE, section.id(), "a fact", "a separate question");
    }
    if (FieldParser.KEYS.stream().noneMatch(section::peek)) {
      context.names().check(SymbolKind.FACT, new YamlNode.Text(section.location(), section.id()));
      return part.placeholder(section.id());
    }
    return part.field(section.id(), section);
  }

  private Set<String> forOptions(YamlSection section, Set<String> options) {
    Set<String> read = new HashSet<>();
    for (YamlNode.Text option : section.texts("for")) {
      if (!options.contains(option.text())) {
        context.names().reportUnresolved("option", option, options);
      }
      read.add(option.text());
    }
    return read;
  }

  private Set<String> mustBe(YamlSection section, Field field) {
    Set<String> read = new HashSet<>();
    for (YamlNode.Text answer : section.texts("must be")) {
      if (field.kind() == FieldKind.YES_NO || field.kind() == FieldKind.CHOICE) {
        new FieldParser(context).checkAnswer(field, answer);
      }
      read.add(answer.text());
    }
    return read;
  }
}
