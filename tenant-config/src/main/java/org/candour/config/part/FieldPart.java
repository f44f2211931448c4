package org.candour.config.part;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.form.Chronology;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.form.Option;
import org.candour.form.Part;

/** Parses a typed field: a fact of the case or a question on a form. */
final class FieldPart {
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
          "columns");

  private final PartContext known;

  FieldPart(PartContext known) {
    this.known = known;
  }

  Field field(String id, Section section) {
    if (!section.holds("one of") && section.has("repeats")) {
      List<Part> parts = List.copyOf(section.each("repeats", this::part).values());
      if (parts.isEmpty()) {
        section.missing(Kind.NO_PARTS, "repeats");
      }
      return field(id, section, FieldKind.GROUP, List.of(), none(section), false, parts)
          .upTo(most(section));
    }
    return one(id, section);
  }

  /** Parses a standalone field that is not a repeating group. It may be a chronology. */
  private Field one(String id, Section section) {
    Field field = single(id, section, WordSet.ALONE);
    Map<String, String> columns = columns(section);
    if (field.kind() == FieldKind.CHRONOLOGY) {
      return Chronology.field(
          id,
          field.label(),
          field.hint(),
          field.none(),
          columns.isEmpty() ? Chronology.usual() : columns);
    }
    if (!columns.isEmpty()) {
      section.missing(Kind.NOT_TOGETHER, "columns", "an answer that is no chronology");
    }
    return field;
  }

  /** Parses the labels of a chronology's columns, by id. */
  private Map<String, String> columns(Section section) {
    Map<String, String> columns = new LinkedHashMap<>();
    if (!section.holds("one of")) {
      options(section, "columns").forEach(one -> columns.put(one.id(), one.label()));
    }
    return columns;
  }

  /** Parses the maximum number of rows in a repeating group. */
  private int most(Section section) {
    Optional<Node.Text> said = section.maybe("up to");
    Optional<Integer> most =
        said.map(Node.Text::text)
            .filter(text -> text.matches("[1-9][0-9]{0,2}"))
            .map(Integer::parseInt)
            .filter(number -> number <= Field.MOST_EVER);
    if (said.isPresent() && most.isEmpty()) {
      known
          .defects()
          .add(
              said.get().place(),
              Kind.BAD_VALUE,
              said.get().text(),
              "a whole number from 1 to " + Field.MOST_EVER);
    }
    return most.orElse(Field.MOST);
  }

  private Part part(Section section) {
    known.names().slug(new Node.Text(section.place(), section.id()));
    Field field = single(section.id(), section, WordSet.KINDS);
    return new Part(field, !section.yes("may be left out", false));
  }

  /** Parses a single-valued field. */
  private Field single(String id, Section section, WordSet<FieldKind> kinds) {
    List<Option> options = options(section, "one of");
    if (!options.isEmpty()) {
      return field(id, section, FieldKind.CHOICE, options, Optional.empty(), false, List.of());
    }
    FieldKind kind = kind(section, kinds);
    boolean open = section.yes("more than yes or no", false);
    Optional<String> none = none(section);
    boolean text = kind == FieldKind.TEXT || kind == FieldKind.NARRATIVE;
    if (open && !text) {
      section.missing(Kind.NOT_TOGETHER, "more than yes or no", "an answer that is no text");
    }
    if (none.isPresent() && kind == FieldKind.YES_NO) {
      section.missing(Kind.NOT_TOGETHER, "or none", "takes: yes or no");
    }
    return field(id, section, kind, List.of(), none, open, List.of());
  }

  private static Optional<String> none(Section section) {
    return section.maybe("or none").map(Node.Text::text);
  }

  private static Field field(
      String id,
      Section section,
      FieldKind kind,
      List<Option> options,
      Optional<String> none,
      boolean open,
      List<Part> parts) {
    return new Field(
        id,
        section.text("name"),
        section.maybe("hint").map(Node.Text::text),
        kind,
        options,
        section.yes("personal", true),
        none,
        open,
        parts,
        false);
  }

  /** Returns a placeholder for an unknown field, so that parsing can continue. */
  Field nothing(String id) {
    return new Field(id, id, Optional.empty(), FieldKind.YES_NO, List.of(), true);
  }

  private FieldKind kind(Section section, WordSet<FieldKind> kinds) {
    return kinds.of(section.needed("takes").flatMap(section::text), known.defects());
  }

  /** Parses a coded list of ids and labels. */
  List<Option> options(Section section, String key) {
    return section.entries(key, node -> node).entrySet().stream()
        .map(e -> option(section, e.getKey(), e.getValue()))
        .toList();
  }

  private Option option(Section section, String id, Node label) {
    if (label instanceof Node.Text text) {
      known.names().slug(new Node.Text(text.place(), id));
    }
    return new Option(id, section.text(label).map(Node.Text::text).orElse(id));
  }

  /** Reports an error if the text is not one of the field's coded answers. */
  void check(Field field, Node.Text answer) {
    List<String> answers =
        field.kind() == FieldKind.YES_NO
            ? List.of("yes", "no")
            : field.options().stream().map(Option::id).toList();
    if (!answers.contains(answer.text())) {
      known
          .defects()
          .add(
              answer.place(),
              Kind.NOT_AN_ANSWER,
              answer.text(),
              answers.isEmpty() ? "nothing: it has no coded answers" : String.join(", ", answers),
              known.defects().nearest(answer.text(), answers));
    }
  }
}
