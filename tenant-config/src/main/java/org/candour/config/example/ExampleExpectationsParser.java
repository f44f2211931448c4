package org.candour.config.example;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.yaml.YamlSection;

/** Parses the {@code then} section of an example. */
record ExampleExpectationsParser(ExampleParseContext readers) {

  ExampleExpectations parse(YamlSection section) {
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
  static ExampleExpectations accepted() {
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
