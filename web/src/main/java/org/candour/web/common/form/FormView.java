package org.candour.web.common.form;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The state of the form on a page, which every template has as {@code $form}.
 *
 * @param data what the user sent, or the form's initial values
 * @param versionTag identifies the state that the page shows; empty if the form does not depend on
 *     it
 * @param stored the values that the form edits, as they are now
 */
public record FormView(FormData data, List<FieldError> errors, String versionTag, FormData stored) {
  /** For a form that edits no stored values. */
  public FormView(FormData data, List<FieldError> errors, String versionTag) {
    this(data, errors, versionTag, FormData.empty());
  }

  public static FormView empty() {
    return new FormView(FormData.empty(), List.of(), "");
  }

  public String value(String name) {
    return data.text(name);
  }

  public String error(String name) {
    return FieldError.messageFor(name, errors);
  }

  public ErrorSummary summary() {
    return ErrorSummary.of(errors);
  }

  public List<FormData.HiddenField> carried() {
    return data.carried();
  }

  /** Returns a new idempotency key. */
  public String newKey() {
    return UUID.randomUUID().toString();
  }

  /**
   * Whether to ask why the procedure is not followed: a refusal allows that, or a reason is already
   * given.
   */
  public boolean asksWhy() {
    return errors.stream().anyMatch(FieldError::overridable) || CommandOptionFields.hasReason(data);
  }

  /** Returns what to show for when it happened: what was entered, or else today. */
  public Question.Parts happened(Optional<LocalDate> today) {
    String name = CommandOptionFields.HAPPENED.name();
    boolean entered = !data.after(name + "-").isEmpty();
    return Question.Parts.of(
        name, today.filter(day -> !entered).map(day -> data.with(name, day)).orElse(data));
  }

  /** Returns the hint for a date that must be in the future, with an example that is. */
  public String laterDateHint(Optional<LocalDate> today) {
    return today
        .map(day -> day.plusMonths(2))
        .map(day -> "For example, 14 " + day.getMonthValue() + " " + day.getYear())
        .orElse("Enter the day, month and year");
  }

  /** Returns the error about when it happened, or about its being a past event at all. */
  public String happenedError() {
    String ofDate = error(CommandOptionFields.HAPPENED.name());
    return ofDate.isEmpty() ? error("basis") : ofDate;
  }

  /** Whether the form was opened to report a past event, so that even today's date is one. */
  public boolean reportsOnly() {
    return CommandOptionFields.isReportOnly(data);
  }

  /** Whether the form was sent with a date or time other than now. */
  public boolean isPastEvent() {
    return CommandOptionFields.isPastEvent(data);
  }

  public ControlView control(String name, Object label, Map<String, Object> settings) {
    return new ControlView(this, name, label, settings);
  }

  /** Returns the hidden value by which a form that shows these values is merged when it is sent. */
  public String baseline(FormData shown) {
    return FormBaseline.of(shown.fields()).serialise();
  }
}
