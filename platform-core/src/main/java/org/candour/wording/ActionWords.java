package org.candour.wording;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.framework.Framework;
import org.candour.journal.Happening;
import org.candour.journal.Happening.ActionAgreed;
import org.candour.journal.Happening.ActionAnswered;
import org.candour.journal.Happening.ActionChanged;
import org.candour.journal.Happening.ActionReported;
import org.candour.journal.Happening.ActionsReminded;
import org.candour.journal.Happening.Recommended;
import org.candour.time.Civil;

/**
 * Describes entries about recommendations and actions.
 *
 * @param steps maps a review and step id to the step's name
 */
record ActionWords(Framework framework, BinaryOperator<String> steps) {

  Map<Class<?>, Function<Happening, EntryText>> all() {
    return Map.of(
        Recommended.class,
        what -> {
          Recommended it = (Recommended) what;
          return EntryText.of(
              "Recommendation " + number(it.recommendation()), from(it.review(), it.step()));
        },
        ActionAgreed.class,
        what -> agreed((ActionAgreed) what),
        ActionReported.class,
        what -> {
          ActionReported it = (ActionReported) what;
          return EntryText.of("Action " + number(it.action()) + " " + said(it.progress()));
        },
        ActionsReminded.class,
        what ->
            EntryText.of(
                "Reminded of action "
                    + ((ActionsReminded) what)
                        .actions().stream()
                            .map(ActionWords::number)
                            .sorted(Comparator.comparing(Integer::valueOf))
                            .collect(Collectors.joining(", "))),
        ActionChanged.class,
        what -> {
          ActionChanged it = (ActionChanged) what;
          return EntryText.of(
              "Action " + number(it.action()) + " changed", owes(it.agency(), it.by()));
        },
        ActionAnswered.class,
        what -> {
          ActionAnswered it = (ActionAnswered) what;
          return EntryText.of(
              "Action " + number(it.action()) + (it.accepted() ? " accepted" : " open again"));
        });
  }

  private EntryText agreed(ActionAgreed it) {
    String answers =
        it.recommendation().map(id -> "It answers recommendation " + number(id) + ".").orElse("");
    return new EntryText(
        "Action " + number(it.action()) + " agreed",
        "",
        Stream.of(
                List.of(owes(it.agency(), it.by())),
                answers.isEmpty() ? List.<String>of() : List.of(answers),
                List.of(from(it.review(), it.step())))
            .flatMap(List::stream)
            .toList());
  }

  private String owes(String agency, LocalDate by) {
    return FrameworkNames.agency(framework, agency) + ", by " + Civil.words(by) + ".";
  }

  private String[] from(String review, Optional<String> step) {
    return step.map(its -> "From: " + steps.apply(review, its) + ".").stream()
        .toArray(String[]::new);
  }

  private static String said(ActionReported.Progress progress) {
    return switch (progress) {
      case UNDER_WAY -> "under way";
      case DONE -> "reported as done";
      case CANNOT -> "reported as not possible";
    };
  }

  /** Extracts the number from an id: "action-3" gives 3. */
  static String number(String id) {
    return id.substring(id.lastIndexOf('-') + 1);
  }
}
