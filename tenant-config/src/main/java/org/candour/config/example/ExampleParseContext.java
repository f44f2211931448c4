package org.candour.config.example;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** The context and helpers shared by the example parsers. */
record ExampleParseContext(Framework framework, ErrorCollector frameworkErrors) {

  /** Returns the id's text, reporting an error if it is not among {@code ids}. */
  String checkReference(String kind, YamlNode.Text id, Collection<String> ids) {
    if (!ids.contains(id.text())) {
      frameworkErrors.add(
          id.location(), Kind.DANGLING, kind, id.text(), frameworkErrors.nearest(id.text(), ids));
    }
    return id.text();
  }

  Optional<String> optionalReference(
      YamlSection section, String key, String kind, Collection<String> ids) {
    return section.optionalText(key).map(text -> checkReference(kind, text, ids));
  }

  String requiredReference(YamlSection section, String key, String kind, Collection<String> ids) {
    return section.requiredText(key).map(t -> checkReference(kind, t, ids)).orElse("");
  }

  Set<String> set(YamlSection section, String key) {
    return new LinkedHashSet<>(section.strings(key));
  }

  Set<String> set(YamlSection section, String key, String kind, Collection<String> ids) {
    Set<String> all = new LinkedHashSet<>();
    section.texts(key).forEach(text -> all.add(checkReference(kind, text, ids)));
    return all;
  }

  /** Parses a map of texts. */
  Map<String, String> texts(YamlSection section, String key) {
    return section.entries(key, node -> section.text(node).map(YamlNode.Text::text).orElse(""));
  }

  /** Parses a map of sets of texts. A single text counts as a one-item list. */
  Map<String, Set<String>> lists(YamlSection section, String key) {
    return section.entries(key, node -> list(section, node));
  }

  /** Parses a map of lists of texts, preserving their order. */
  Map<String, List<String>> ordered(YamlSection section, String key) {
    return section.entries(key, node -> texts(section, node));
  }

  private static List<String> texts(YamlSection section, YamlNode node) {
    List<YamlNode> items = node instanceof YamlNode.Items list ? list.items() : List.of(node);
    return items.stream()
        .flatMap(item -> section.text(item).stream())
        .map(YamlNode.Text::text)
        .toList();
  }

  Set<String> list(YamlSection section, YamlNode node) {
    return new LinkedHashSet<>(texts(section, node));
  }

  Optional<Instant> moment(YamlSection section, String key) {
    return time(section, key, ExampleDateParser::moment);
  }

  LocalDate day(YamlSection section, String key) {
    section.required(key);
    return time(section, key, ExampleDateParser::day).orElse(LocalDate.EPOCH);
  }

  <T> Optional<T> time(YamlSection section, String key, Function<String, Optional<T>> how) {
    Optional<YamlNode.Text> text = section.optionalText(key);
    Optional<T> time = text.flatMap(t -> how.apply(t.text()));
    if (text.isPresent() && time.isEmpty()) {
      frameworkErrors.add(
          text.get().location(),
          Kind.BAD_VALUE,
          text.get().text(),
          "a date such as 2026-03-02, or a time such as 2026-03-02 09:15");
    }
    return time;
  }

  /** Parses values of facts or questions, each according to its field's type. */
  Map<String, Value> values(YamlSection section, String key, Map<String, Field> fields) {
    Map<String, Value> all = new LinkedHashMap<>();
    section
        .entries(key, node -> node)
        .forEach(
            (id, node) -> {
              Field field = fields.get(id);
              if (field == null) {
                checkReference("question", new YamlNode.Text(node.location(), id), fields.keySet());
              } else {
                new ExampleAnswerParser(this, section)
                    .value(node, field)
                    .ifPresent(v -> all.put(id, v));
              }
            });
    return all;
  }

  static Map<String, Field> fields(Collection<PathwayQuestion> questions) {
    Map<String, Field> fields = new LinkedHashMap<>();
    questions.forEach(question -> fields.put(question.field().id(), question.field()));
    return fields;
  }

  Optional<ReviewType> review(Optional<String> id) {
    return id.map(framework.reviews()::get);
  }

  /** Looks up a step of the review, or a duty of the case itself. */
  Optional<Step> step(Optional<String> review, String step) {
    return review(review)
        .flatMap(r -> r.step(step))
        .or(() -> framework.ofCase().flatMap(itself -> itself.step(step)));
  }
}
