package org.candour.config.part;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.criteria.Criterion;
import org.candour.form.Ask;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.rule.Rule;

/**
 * Parses the questions asked at one point. A question with a fact's id and no name asks for that
 * fact, and its answer becomes the fact's value. Any other question needs its own id.
 */
final class AskPart {
  private final PartContext known;

  AskPart(PartContext known) {
    this.known = known;
  }

  /** Parses {@code asks}. A question's {@code for} may name only the given options. */
  List<Ask> asks(Section section, Set<String> options) {
    List<Reference> references = new ArrayList<>();
    Map<String, Ask> asks = section.each("asks", s -> ask(s, options, references));
    for (Reference reference : references) {
      Set<String> others = new HashSet<>(asks.keySet());
      others.remove(reference.from());
      if (!others.contains(reference.to().text())) {
        known.names().dangling("question", reference.to(), others);
      }
    }
    return List.copyOf(asks.values());
  }

  /** One question naming another, which is checked once all of them are read. */
  private record Reference(String from, Node.Text to) {}

  private Ask ask(Section section, Set<String> options, List<Reference> references) {
    Optional<Field> fact = section.has("name") ? Optional.empty() : known.fact(section.id());
    Field field = fact.orElseGet(() -> question(section));
    Optional<Rule> rule = known.rules().maybe(section);
    Optional<Criterion> when = new CriterionPart(known).maybe(section, "when");
    Optional<Node.Text> alternative = section.maybe("unless answered");
    alternative.ifPresent(id -> references.add(new Reference(section.id(), id)));
    return new Ask(
        field,
        rule,
        forOptions(section, options),
        when,
        mustBe(section, field),
        each(section, field),
        alternative.map(Node.Text::text));
  }

  /**
   * Parses {@code one for each}: the fact whose every row needs a row here. Both must be repeating
   * groups.
   */
  private Optional<Field> each(Section section, Field field) {
    Optional<Node.Text> id = section.maybe("one for each");
    id.ifPresent(text -> known.names().check(Name.FACT, text));
    Optional<Field> fact = id.flatMap(text -> known.fact(text.text()));
    Stream.concat(fact.stream(), fact.stream().map(its -> field))
        .filter(its -> its.parts().isEmpty())
        .limit(1)
        .forEach(
            its ->
                section.missing(
                    Kind.NOT_TOGETHER, "one for each", "“" + its.label() + "”, which takes one"));
    return fact;
  }

  /**
   * Parses a standalone question. A section with none of a question's keys is treated as a
   * reference to a fact.
   */
  private Field question(Section section) {
    FieldPart part = new FieldPart(known);
    if (known.fact(section.id()).isPresent()) {
      known
          .defects()
          .add(section.place(), Kind.NAME_TWICE, section.id(), "a fact", "a question of its own");
    }
    if (FieldPart.KEYS.stream().noneMatch(section::holds)) {
      known.names().check(Name.FACT, new Node.Text(section.place(), section.id()));
      return part.nothing(section.id());
    }
    return part.field(section.id(), section);
  }

  private Set<String> forOptions(Section section, Set<String> options) {
    Set<String> read = new HashSet<>();
    for (Node.Text option : section.texts("for")) {
      if (!options.contains(option.text())) {
        known.names().dangling("option", option, options);
      }
      read.add(option.text());
    }
    return read;
  }

  private Set<String> mustBe(Section section, Field field) {
    Set<String> read = new HashSet<>();
    for (Node.Text answer : section.texts("must be")) {
      if (field.kind() == FieldKind.YES_NO || field.kind() == FieldKind.CHOICE) {
        new FieldPart(known).check(field, answer);
      }
      read.add(answer.text());
    }
    return read;
  }
}
