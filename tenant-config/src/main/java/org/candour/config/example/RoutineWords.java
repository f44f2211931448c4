package org.candour.config.example;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.body.AgendaItem;
import org.candour.body.frequency.Expected;
import org.candour.engine.Engine;
import org.candour.engine.meetings.Recurring;

/** Formats the status of recurring meetings and standing duties in example notation. */
record RoutineWords(ExampleRun run) {
  /** Returns the status of the meetings that a rule requires, such as "by 2027-03-31" or "none". */
  String of(String rule) {
    return words(meetings().filter(one -> one.rule().id().value().equals(rule)));
  }

  /** Returns the status of a standing duty. */
  String duty(String id) {
    return words(duties().filter(one -> one.id().equals(id)));
  }

  /** Returns a body's agenda items for today, each marked public or exempt if that is set. */
  Set<String> agenda(String body) {
    return Engine.agenda(run.framework(), body, run.today()).stream()
        .map(RoutineWords::words)
        .collect(Collectors.toSet());
  }

  private static String words(AgendaItem item) {
    return switch (item.publicity()) {
      case PUBLIC -> item.id() + " public";
      case EXEMPT -> item.id() + " exempt";
      case NOT_SET -> item.id();
    };
  }

  /** Returns the user-facing text of all the statuses. */
  String says() {
    return Stream.concat(meetings(), duties())
        .map(one -> one.expected().says())
        .collect(Collectors.joining(" "));
  }

  private Stream<Recurring> meetings() {
    return run.framework().bodies().keySet().stream()
        .flatMap(
            body ->
                Engine.programme(run.framework(), body, run.practice(), run.today(), run.calendar())
                    .stream());
  }

  private Stream<Recurring> duties() {
    return Engine.duties(run.framework(), run.practice(), run.today(), run.calendar()).stream();
  }

  private static String words(Stream<Recurring> some) {
    String all = some.map(one -> words(one.expected())).collect(Collectors.joining(", "));
    return all.isEmpty() ? "none" : all;
  }

  private static String words(Expected expected) {
    return expected.state() == Expected.State.OPEN
        ? "by " + expected.by()
        : expected.state() == Expected.State.KEPT
            ? "kept"
            : expected.state().name().toLowerCase(Locale.UK) + " " + expected.by();
  }
}
