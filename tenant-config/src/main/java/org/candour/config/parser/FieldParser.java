package org.candour.config.parser;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.Option;

/** Parses a typed field: a fact of the case or a question on a form. */
record FieldParser(FrameworkParseContext context) {
  /** The keys that define a field. */
  static final List<String> KEYS =
      List.of(
          "name",
          "takes",
          "one of",
          "repeats",
          "up to",
          "or none",
          "more than yes or no",
          "hint",
          "personal",
          "means",
          "columns");

  Field field(String id, YamlSection section) {
    if (!section.peek("one of") && section.has("repeats")) {
      List<GroupSubfield> parts = List.copyOf(section.subsections("repeats", this::part).values());
      if (parts.isEmpty()) {
        section.reportError(Kind.NO_PARTS, "repeats");
      }
      return field(id, section, FieldKind.GROUP, List.of(), none(section), false, parts)
          .upTo(maxRows(section));
    }
    return standalone(id, section);
  }

  /** Parses a standalone field that is not a repeating group. It may be a chronology. */
  private Field standalone(String id, YamlSection section) {
    Field field = single(id, section, KeywordSet.STANDALONE_KINDS);
    Map<String, String> columns = columns(section);
    if (field.kind() == FieldKind.CHRONOLOGY) {
      Field chronology =
          Chronology.field(
              id,
              field.label(),
              field.hint(),
              field.none(),
              columns.isEmpty() ? Chronology.defaultColumns() : columns);
      return field.means().map(chronology::meaning).orElse(chronology);
    }
    if (!columns.isEmpty()) {
      section.reportError(Kind.NOT_TOGETHER, "columns", "an answer that is not a chronology");
    }
    return field;
  }

  /** Parses the labels of a chronology's columns, by id. */
  private Map<String, String> columns(YamlSection section) {
    Map<String, String> columns = new LinkedHashMap<>();
    if (!section.peek("one of")) {
      options(section, "columns").forEach(option -> columns.put(option.id(), option.label()));
    }
    return columns;
  }

  /** Parses the maximum number of rows in a repeating group. */
  private int maxRows(YamlSection section) {
    Optional<YamlNode.Text> declared = section.optionalText("up to");
    Optional<Integer> maximum =
        declared
            .map(YamlNode.Text::text)
            .filter(text -> text.matches("[1-9][0-9]{0,2}"))
            .map(Integer::parseInt)
            .filter(number -> number <= Field.HIGHEST_MAX_ROWS);
    if (declared.isPresent() && maximum.isEmpty()) {
      context.reportBadValue(declared.get(), "a whole number from 1 to " + Field.HIGHEST_MAX_ROWS);
    }
    return maximum.orElse(Field.DEFAULT_MAX_ROWS);
  }

  private GroupSubfield part(YamlSection section) {
    context.names().checkIdFormat(section);
    Field field = single(section.id(), section, KeywordSet.KINDS);
    return new GroupSubfield(field, !section.flag("may be left out", false));
  }

  /** Parses a single-valued field. */
  private Field single(String id, YamlSection section, KeywordSet<FieldKind> kinds) {
    List<Option> options = options(section, "one of");
    if (!options.isEmpty()) {
      return field(id, section, FieldKind.CHOICE, options, Optional.empty(), false, List.of());
    }
    FieldKind kind = kind(section, kinds);
    boolean open = section.flag("more than yes or no", false);
    Optional<String> none = none(section);
    boolean text = kind == FieldKind.TEXT || kind == FieldKind.NARRATIVE;
    if (open && !text) {
      section.reportError(Kind.NOT_TOGETHER, "more than yes or no", "an answer that is not text");
    }
    if (none.isPresent() && kind == FieldKind.YES_NO) {
      section.reportError(Kind.NOT_TOGETHER, "or none", "takes: yes or no");
    }
    return field(id, section, kind, List.of(), none, open, List.of());
  }

  private static Optional<String> none(YamlSection section) {
    return section.optionalString("or none");
  }

  private Field field(
      String id,
      YamlSection section,
      FieldKind kind,
      List<Option> options,
      Optional<String> none,
      boolean open,
      List<GroupSubfield> parts) {
    Field field =
        new Field(
            id,
            section.text("name"),
            section.optionalString("hint"),
            kind,
            options,
            section.flag("personal", true),
            none,
            open,
            parts,
            false);
    return KeywordSet.MEANINGS
        .of(section.optionalText("means"), context.frameworkErrors())
        .map(field::meaning)
        .orElse(field);
  }

  /** Returns a placeholder for an unknown field, so that parsing can continue. */
  Field placeholder(String id) {
    return new Field(id, id, Optional.empty(), FieldKind.YES_NO, List.of(), true);
  }

  private FieldKind kind(YamlSection section, KeywordSet<FieldKind> kinds) {
    return kinds.of(section.requiredText("takes"), context.frameworkErrors());
  }

  /** Parses a coded list of ids and labels. */
  List<Option> options(YamlSection section, String key) {
    return section.entries(key, node -> node).entrySet().stream()
        .map(e -> option(section, e.getKey(), e.getValue()))
        .toList();
  }

  private Option option(YamlSection section, String id, YamlNode label) {
    if (label instanceof YamlNode.Text text) {
      context.names().checkIdFormat(new YamlNode.Text(text.location(), id));
    }
    return new Option(id, section.text(label).map(YamlNode.Text::text).orElse(id));
  }

  /** Reports an error if the text is not one of the field's coded answers. */
  void checkAnswer(Field field, YamlNode.Text answer) {
    List<String> answers =
        field.kind() == FieldKind.YES_NO
            ? List.of("yes", "no")
            : field.options().stream().map(Option::id).toList();
    if (!answers.contains(answer.text())) {
      context.report(
          answer.location(),
          Kind.NOT_AN_ANSWER,
          answer.text(),
          answers.isEmpty()
              ? "allowed here, because the question has no list of answers"
              : String.join(", ", answers),
          context.frameworkErrors().nearest(answer.text(), answers));
    }
  }
}
