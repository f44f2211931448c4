package org.candour.web.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.casework.command.Command;
import org.candour.casework.command.Command.AgreeActions.Agreed;
import org.candour.rule.Reason;
import org.candour.time.When;
import org.candour.web.form.Dated;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;

/**
 * The submitted form that adds a recommendation and several actions at once. It has a fixed number
 * of slots, and empty slots are ignored.
 */
record AgreeForm(Submitted said) {
  static final String RECOMMENDATION = "recommendation";
  static final String RECOMMENDS = "recommends";

  /** The field that holds the source review, optionally followed by a slash and the step. */
  static final String FROM = "from";

  /** A field name prefix, followed by the slot number. */
  static final String WHAT = "what-";

  static final String OWNER = "owner-";
  static final String BY = "by-";

  /** The number of action slots on the page. */
  static final int ROOM = 6;

  private boolean filled(int number) {
    return !said.text(WHAT + number).isEmpty()
        || !said.text(OWNER + number).isEmpty()
        || dated(number);
  }

  private boolean dated(int number) {
    Dated day = Dated.read(BY + number, said);
    return day.when().isPresent() || day.wrong().isPresent();
  }

  private IntStream numbers() {
    return IntStream.rangeClosed(1, ROOM).filter(this::filled);
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>(TermsFields.wrong(said));
    wrong.addAll(TermsFields.overlong(RECOMMENDS, said));
    if (said.text(RECOMMENDS).isEmpty() && numbers().findAny().isEmpty()) {
      wrong.add(FieldError.input(WHAT + 1, "Write a recommendation or an action"));
    }
    numbers().forEach(number -> wrong.addAll(wrong(number)));
    return wrong;
  }

  private List<FieldError> wrong(int number) {
    List<FieldError> wrong = new ArrayList<>(TermsFields.overlong(WHAT + number, said));
    if (said.text(WHAT + number).isEmpty()) {
      wrong.add(FieldError.input(WHAT + number, "Say what is to be done"));
    }
    if (said.text(OWNER + number).isEmpty()) {
      wrong.add(FieldError.input(OWNER + number, "Choose who is to do it"));
    }
    Dated.read(BY + number, said)
        .wrong()
        .ifPresent(w -> wrong.add(FieldError.input(BY + number, "The last day " + w)));
    if (!dated(number)) {
      wrong.add(FieldError.input(BY + number, "Enter the last day"));
    }
    return wrong;
  }

  Command.OnCase command() {
    String from = said.text(FROM);
    int end = from.indexOf('/');
    return new Command.AgreeActions(
        end < 0 ? from : from.substring(0, end),
        end < 0 ? Optional.empty() : Optional.of(from.substring(end + 1)),
        text(RECOMMENDATION),
        text(RECOMMENDS),
        numbers().boxed().flatMap(this::agreed).toList());
  }

  private Optional<String> text(String name) {
    return Optional.of(said.text(name)).filter(text -> !text.isEmpty());
  }

  private Stream<Agreed> agreed(int number) {
    ActionOwner owner = ActionOwner.read(said.text(OWNER + number));
    return Dated.read(BY + number, said).when().map(When::day).stream()
        .map(day -> new Agreed(said.text(WHAT + number), owner.agency(), owner.person(), day));
  }

  /**
   * Maps a refusal reason from the engine to a field. A reason about an action is shown on the
   * first filled slot.
   */
  FieldError wrong(Reason reason) {
    String field = reason.field().orElse("");
    int first = numbers().findFirst().orElse(1);
    if (Set.of("agency", "person").contains(field)) {
      return FieldError.of(reason, OWNER + first);
    }
    return FieldError.of(
        reason,
        switch (field) {
          case "by" -> BY + first;
          case "review", "step" -> FROM;
          case RECOMMENDATION -> RECOMMENDATION;
          case "why", "happened" -> field;
          default -> WHAT + first;
        });
  }
}
