package org.candour.web.reviews.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.ActionCommand.AgreeActions.Agreed;
import org.candour.application.common.command.CaseCommand;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The submitted form that adds a recommendation and several actions at once. It has a fixed number
 * of slots, and empty slots are ignored.
 */
record AddActionsForm(FormData formData) {
  static final String RECOMMENDATION = "recommendation";
  static final String RECOMMENDS = "recommends";
  static final String HOW = "how";

  /** The field that holds the source review, optionally followed by a slash and the step. */
  static final String FROM = "from";

  /** A field name prefix, followed by the slot number. */
  static final String WHAT = "what-";

  static final String OWNER = "owner-";
  static final String BY = "by-";
  static final String MEASURE = "measure-";
  static final String TYPE = "type-";

  /** The number of action slots on the page. */
  static final int ROOM = 6;

  private boolean filled(int number) {
    return !formData.text(WHAT + number).isEmpty()
        || !formData.text(OWNER + number).isEmpty()
        || !formData.text(MEASURE + number).isEmpty()
        || hasDate(number);
  }

  private boolean hasDate(int number) {
    DateInput day = DateInput.read(BY + number, formData);
    return day.when().isPresent() || day.errors().isPresent();
  }

  private IntStream filledSlots() {
    return IntStream.rangeClosed(1, ROOM).filter(this::filled);
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>(CommandOptionFields.validate(formData));
    errors.addAll(CommandOptionFields.checkLength(RECOMMENDS, formData));
    errors.addAll(CommandOptionFields.checkLength(HOW, formData));
    if (text(HOW).isPresent() && text(RECOMMENDS).isEmpty()) {
      errors.add(FieldError.input(RECOMMENDS, "Enter the recommendation"));
    }
    if (formData.text(RECOMMENDS).isEmpty() && filledSlots().findAny().isEmpty()) {
      errors.add(FieldError.input(WHAT + 1, "Enter a recommendation or an action"));
    }
    filledSlots().forEach(number -> errors.addAll(errors(number)));
    return errors;
  }

  private List<FieldError> errors(int number) {
    List<FieldError> errors =
        new ArrayList<>(CommandOptionFields.checkLength(WHAT + number, formData));
    errors.addAll(CommandOptionFields.checkLength(MEASURE + number, formData));
    if (formData.text(WHAT + number).isEmpty()) {
      errors.add(FieldError.input(WHAT + number, "Enter what needs to be done"));
    }
    if (formData.text(OWNER + number).isEmpty()) {
      errors.add(FieldError.input(OWNER + number, "Select an owner"));
    }
    DateInput.read(BY + number, formData)
        .errors()
        .ifPresent(w -> errors.add(FieldError.input(BY + number, "The due date " + w)));
    if (!hasDate(number)) {
      errors.add(FieldError.input(BY + number, "Enter the due date"));
    }
    return errors;
  }

  CaseCommand command() {
    String from = formData.text(FROM);
    int end = from.indexOf('/');
    return new ActionCommand.AgreeActions(
        end < 0 ? from : from.substring(0, end),
        end < 0 ? Optional.empty() : Optional.of(from.substring(end + 1)),
        text(RECOMMENDATION),
        text(RECOMMENDS),
        filledSlots().boxed().flatMap(this::agreed).toList(),
        text(HOW));
  }

  private Optional<String> text(String name) {
    return Optional.of(formData.text(name)).filter(text -> !text.isEmpty());
  }

  private Stream<Agreed> agreed(int number) {
    ActionOwner owner = ActionOwner.parse(formData.text(OWNER + number));
    return DateInput.read(BY + number, formData).when().map(EventTime::day).stream()
        .map(
            day ->
                new Agreed(
                    formData.text(WHAT + number),
                    owner.agency(),
                    owner.person(),
                    day,
                    text(MEASURE + number),
                    text(TYPE + number)));
  }

  /**
   * Maps a refusal reason from the engine to a field. A reason about an action is shown on the
   * first filled slot.
   */
  FieldError errors(Reason reason) {
    String field = reason.field().orElse("");
    int first = filledSlots().findFirst().orElse(1);
    if (Set.of("agency", "person").contains(field)) {
      return FieldError.of(reason, OWNER + first);
    }
    return FieldError.of(
        reason,
        switch (field) {
          case "by" -> BY + first;
          case ActionPlanEvent.ActionAgreed.MEASURE ->
              MEASURE
                  + filledSlots()
                      .filter(number -> text(MEASURE + number).isEmpty())
                      .findFirst()
                      .orElse(first);
          case ActionPlanEvent.Recommended.HOW -> HOW;
          case ActionPlanEvent.ActionAgreed.TYPE -> TYPE + first;
          case "review", "step" -> FROM;
          case RECOMMENDATION -> RECOMMENDATION;
          case "why", "happened" -> field;
          default -> WHAT + first;
        });
  }
}
