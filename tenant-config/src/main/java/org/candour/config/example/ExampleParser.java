package org.candour.config.example;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.Value;

/** Parses one example. */
record ExampleParser(ExampleParseContext readers, YamlNode.Keys examples) {

  /**
   * Returns the example, or one example per row if it has rows. A row adds its own facts and may
   * override {@code when} and {@code then}.
   */
  List<Example> examples(YamlSection section) {
    Optional<String> review =
        readers.optionalReference(
            section, "review", "review", readers.framework().reviews().keySet());
    Optional<String> from =
        readers.optionalReference(section, "from", "example", examples.entries().keySet());
    ExampleActionParser parser =
        new ExampleActionParser(readers, review.or(() -> from.flatMap(this::reviewOf)));
    Example example =
        new Example(
            section.id(),
            section.text("name"),
            section.location(),
            readers.set(section, "rules", "rule", readers.framework().rules().keySet()),
            from,
            people(section),
            readers.set(section, "absent", "post", readers.framework().posts().keySet()),
            review,
            facts(section),
            section.sections("given", parser::parse),
            section.subsection("when", parser::parse).orElse(noAction(section)),
            section.subsection("then", this::expectations).orElse(accepted()));
    List<Example> rows = section.sections("rows", row -> row(example, row, parser));
    return rows.isEmpty() ? List.of(example) : rows;
  }

  private Example row(Example of, YamlSection row, ExampleActionParser parser) {
    Map<String, Value> facts = new LinkedHashMap<>(of.facts());
    facts.putAll(facts(row));
    String path = row.location().path();
    int number = path.lastIndexOf('[');
    return new Example(
        of.id() + (number < 0 ? "[0]" : path.substring(number)),
        row.optionalString("name").orElse(of.name()),
        row.location(),
        of.rules(),
        of.from(),
        of.people(),
        of.absent(),
        of.review(),
        facts,
        of.given(),
        row.subsection("when", parser::parse).orElse(of.when()),
        row.subsection("then", this::expectations).orElse(of.then()));
  }

  private Map<String, Value> facts(YamlSection section) {
    return readers.values(section, "facts", readers.framework().facts());
  }

  /** Creates the default action, which does nothing and only inspects the current state. */
  private static ExampleAction noAction(YamlSection section) {
    return new ExampleAction(
        section.location(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new ExampleCommand.Look());
  }

  /** Returns an example's review type, following {@code from} if it names none. */
  private Optional<String> reviewOf(String example) {
    Set<String> seen = new HashSet<>();
    Optional<String> at = Optional.of(example);
    while (at.isPresent() && seen.add(at.get())) {
      Optional<YamlNode> node = at.flatMap(examples::at);
      Optional<String> review = node.flatMap(n -> n.textAt("review"));
      if (review.isPresent()) {
        return review;
      }
      at = node.flatMap(n -> n.textAt("from"));
    }
    return Optional.empty();
  }

  private List<Appointment> people(YamlSection section) {
    List<Appointment> all = new ArrayList<>();
    section.subsections(
        "people", person -> all.add(new ExampleAppointmentParser(readers).of(person.id(), person)));
    return all;
  }

  /** Parses the {@code then} section of an example. */
  private ExampleExpectations expectations(YamlSection section) {
    return new ExampleExpectations(
        maybe(section, "refused"),
        readers.lists(section, "marked"),
        new ExampleExpectations.Deadlines(
            readers.texts(section, "due"), maybe(section, "overdue"), maybe(section, "met late")),
        new ExampleExpectations.Progress(
            readers.texts(section, "tests"),
            readers.texts(section, "steps"),
            readers.lists(section, "options")),
        new ExampleExpectations.Meeting(
            section.optionalString("quorum"),
            maybe(section, "missing"),
            section.optionalString("vote"),
            maybe(section, "chair")),
        new ExampleExpectations.People(
            readers.lists(section, "seats"),
            readers.texts(section, "settles"),
            readers.lists(section, "tells"),
            readers.lists(section, "unheld")),
        new ExampleExpectations.Schedule(
            readers.texts(section, "programme"),
            readers.texts(section, "duties"),
            readers.lists(section, "agenda")),
        new ExampleExpectations.Papers(
            readers.lists(section, "sees"),
            readers.lists(section, "drawn"),
            readers.ordered(section, "entries"),
            maybe(section, "drafts")),
        new ExampleExpectations.Access(
            readers.lists(section, "unseen"),
            readers.set(section, "opens for"),
            readers.set(section, "closed to"),
            readers.lists(section, "to declare")),
        List.copyOf(readers.set(section, "says")));
  }

  /** Returns the default expectation, which is only that the action is accepted. */
  private static ExampleExpectations accepted() {
    return new ExampleExpectations(
        Optional.empty(),
        Map.of(),
        new ExampleExpectations.Deadlines(Map.of(), Optional.empty(), Optional.empty()),
        new ExampleExpectations.Progress(Map.of(), Map.of(), Map.of()),
        new ExampleExpectations.Meeting(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()),
        new ExampleExpectations.People(Map.of(), Map.of(), Map.of(), Map.of()),
        new ExampleExpectations.Schedule(Map.of(), Map.of(), Map.of()),
        new ExampleExpectations.Papers(Map.of(), Map.of(), Map.of(), Optional.empty()),
        new ExampleExpectations.Access(Map.of(), Set.of(), Set.of(), Map.of()),
        List.of());
  }

  private Optional<Set<String>> maybe(YamlSection section, String key) {
    return section.has(key) ? Optional.of(readers.set(section, key)) : Optional.empty();
  }
}
