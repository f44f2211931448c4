package org.candour.config.example;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.MeetingProgramme.Held;
import org.candour.domain.body.frequency.Occurrences;
import org.candour.domain.body.frequency.Occurrences.Time;

/** Parses the example actions that take place outside any review. */
record NonReviewActionParser(ExampleParseContext readers) {
  private static final String ONLINE = " online";

  /** Parses the section's action; a no-op if it names none. */
  ExampleCommand parse(YamlSection section) {
    if (section.has("held")) {
      return new ExampleCommand.Hold(held(section));
    }
    if (section.has("occasion")) {
      return occasion(section);
    }
    if (section.has("access")) {
      return access(section);
    }
    return section.has("fulfil")
        ? new ExampleCommand.Fulfil(done(section))
        : new ExampleCommand.Look();
  }

  private static final Set<String> ACCESS =
      Set.of("asked", "given", "refused", "ended", "conflict", "conflict ended", "declared");

  private ExampleCommand access(YamlSection section) {
    Optional<String> operation = section.optionalText("access").map(this::access);
    return new ExampleCommand.Access(
        operation.orElse(""),
        section.text("person"),
        readers.time(section, "until", ExampleDateParser::day),
        readers.set(
            section,
            "declarations",
            "declaration",
            readers.framework().access().declarations().keySet()));
  }

  private String access(YamlNode.Text text) {
    if (!ACCESS.contains(text.text())) {
      readers
          .frameworkErrors()
          .add(
              text.location(),
              Kind.NOT_ONE_OF,
              text.text(),
              String.join(", ", new java.util.TreeSet<>(ACCESS)),
              readers.frameworkErrors().nearest(text.text(), ACCESS));
    }
    return text.text();
  }

  private ExampleCommand occasion(YamlSection section) {
    Set<String> occasions = readers.framework().occasions().keySet();
    return new ExampleCommand.Occur(
        readers.requiredReference(section, "occasion", "occasion", occasions),
        readers.time(section, "on", ExampleDateParser::day));
  }

  private Map<String, List<Held>> held(YamlSection section) {
    Set<String> bodies = readers.framework().bodies().keySet();
    return each(section, "held", "body", bodies, this::meeting);
  }

  private Map<String, List<Occurrences.Time>> done(YamlSection section) {
    Set<String> duties = readers.framework().duties().keySet();
    return each(section, "fulfil", "duty", duties, text -> day(text, text.text()).map(Time::on));
  }

  /** Parses a map from id to a list of dates, checking each id. */
  private <T> Map<String, List<T>> each(
      YamlSection section,
      String key,
      String kind,
      Set<String> ids,
      Function<YamlNode.Text, Optional<T>> parser) {
    Map<String, List<T>> all = section.entries(key, node -> list(section, node, parser));
    if (section.node(key).orElse(null) instanceof YamlNode.Keys below) {
      below
          .entries()
          .forEach(
              (id, entry) -> readers.checkReference(kind, new YamlNode.Text(entry.key(), id), ids));
    }
    return all;
  }

  private static <T> List<T> list(
      YamlSection section, YamlNode node, Function<YamlNode.Text, Optional<T>> parser) {
    List<YamlNode> items = node instanceof YamlNode.Items list ? list.items() : List.of(node);
    return items.stream().flatMap(item -> section.text(item).flatMap(parser).stream()).toList();
  }

  Set<LocalDate> days(YamlSection section, String key) {
    return section.texts(key).stream()
        .flatMap(text -> day(text, text.text()).stream())
        .collect(Collectors.toSet());
  }

  private Optional<Held> meeting(YamlNode.Text text) {
    boolean online = text.text().endsWith(ONLINE);
    return day(text, online ? text.text().replace(ONLINE, "") : text.text())
        .map(day -> new Held(day, online ? MeetingMode.REMOTE : MeetingMode.IN_ROOM));
  }

  private Optional<LocalDate> day(YamlNode.Text text, String day) {
    Optional<LocalDate> on = ExampleDateParser.day(day);
    if (on.isEmpty()) {
      readers.frameworkErrors().add(text.location(), Kind.NO_SUCH_DAY, text.text());
    }
    return on;
  }
}
