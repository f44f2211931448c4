package org.candour.config.example;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.frequency.ExpectedOccurrence;
import org.candour.domain.framework.Constitution;
import org.candour.engine.ScheduleEngine;
import org.candour.engine.meetings.RecurringObligation;

/** Formats the status of recurring meetings and standing duties in example notation. */
record ExampleRecurrenceFormatter(ExampleRun run) {
  /** Returns the status of the meetings that a rule requires, such as "by 2027-03-31" or "none". */
  String of(String rule) {
    return format(
        meetings()
            .filter(recurringObligation -> recurringObligation.rule().id().value().equals(rule)));
  }

  /** Returns the status of a standing duty. */
  String duty(String id) {
    return format(duties().filter(recurringObligation -> recurringObligation.id().equals(id)));
  }

  /**
   * Returns a body's agenda items for today, each marked public or exempt if that is set. They
   * include any that list the example's case, and a marker if the body meets in public.
   */
  Set<String> agenda(String body) {
    Stream<String> others =
        Stream.ofNullable(run.framework().bodies().get(body))
            .map(Constitution::agenda)
            .flatMap(
                agenda ->
                    Stream.concat(
                        agenda.meetsInPublic().stream().map(rule -> "held in public"),
                        agenda.items().stream()
                            .filter(item -> item.lists().stream().anyMatch(this::isCompleted))
                            .map(item -> item.id() + " lists the case")));
    return Stream.concat(
            ScheduleEngine.agenda(run.framework(), body, run.today()).stream()
                .map(ExampleRecurrenceFormatter::format),
            others)
        .collect(Collectors.toSet());
  }

  private boolean isCompleted(AgendaItem.Listing listing) {
    return run.isCaseOpened()
        && run.status().reviews().stream()
            .filter(review -> review.type().id().equals(listing.review()))
            .flatMap(review -> review.step(listing.step()).stream())
            .anyMatch(
                step ->
                    step.met().isPresent()
                        && (listing.outcome().isEmpty()
                            || listing.outcome().equals(step.outcome())));
  }

  private static String format(AgendaItem item) {
    return switch (item.publicity()) {
      case PUBLIC -> item.id() + " public";
      case EXEMPT -> item.id() + " exempt";
      case NOT_SET -> item.id();
    };
  }

  /** Returns the user-facing text of all the statuses. */
  String messages() {
    return Stream.concat(meetings(), duties())
        .map(recurringObligation -> recurringObligation.expected().message())
        .collect(Collectors.joining(" "));
  }

  private Stream<RecurringObligation> meetings() {
    return run.framework().bodies().keySet().stream()
        .flatMap(
            body ->
                ScheduleEngine.programme(
                    run.framework(), body, run.dutyHistory(), run.today(), run.calendar())
                    .stream());
  }

  private Stream<RecurringObligation> duties() {
    return ScheduleEngine.duties(run.framework(), run.dutyHistory(), run.today(), run.calendar())
        .stream();
  }

  private static String format(Stream<RecurringObligation> recurringObligations) {
    String all =
        recurringObligations
            .map(recurringObligation -> format(recurringObligation.expected()))
            .collect(Collectors.joining(", "));
    return all.isEmpty() ? "none" : all;
  }

  private static String format(ExpectedOccurrence expected) {
    return switch (expected.state()) {
      case OPEN -> "by " + expected.by();
      case KEPT -> "kept";
      default -> expected.state().name().toLowerCase(Locale.UK) + " " + expected.by();
    };
  }
}
