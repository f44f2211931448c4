package org.candour.web.common.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.candour.application.common.command.CommandOptions;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;

/**
 * The form fields common to commands: whether the act is done now or reported afterwards, any
 * override reason, and the version that the user saw.
 *
 * @param asksWhy whether a rule can be overridden with a reason
 * @param seen the version tag for optimistic locking
 * @param key the idempotency key
 * @param onlyBy who must do it, if the user can only report it; otherwise empty
 */
public record CommandOptionFields(
    boolean report,
    Question.Parts happened,
    String happenedError,
    boolean asksWhy,
    String why,
    String whyError,
    String seen,
    String key,
    String onlyBy) {
  static final String HAPPENED = "happened";
  private static final String WHY = "why";
  private static final String SEEN = "seen";
  private static final Set<String> BASES = Set.of("", "act", "report");

  /** The reason for not following the procedure. */
  public static final Control<String> OVERRIDE_REASON = Control.narrative(WHY, "The reason");

  /** Builds the view model. */
  public static CommandOptionFields of(
      FormData formData, boolean asksWhy, String seen, List<FieldError> errors) {
    return new CommandOptionFields(
        formData.is("basis", "report"),
        Question.Parts.of(HAPPENED, formData),
        FieldError.messageFor(HAPPENED, errors),
        asksWhy || !formData.text(WHY).isEmpty(),
        formData.text(WHY),
        FieldError.messageFor(WHY, errors),
        seen,
        UUID.randomUUID().toString(),
        "");
  }

  /** Returns a copy that offers only to report what this owner has done. */
  public CommandOptionFields reportingFor(String owner) {
    return new CommandOptionFields(
        true, happened, happenedError, asksWhy, why, whyError, seen, key, owner);
  }

  /**
   * Returns the command options that a form specifies. Call only after {@link #validate} has
   * returned no errors.
   */
  public static CommandOptions options(FormData formData) {
    boolean report = formData.is("basis", "report");
    return new CommandOptions(
            report ? EntryBasis.REPORT : EntryBasis.ACT,
            report ? DateInput.read(HAPPENED, formData).when() : Optional.empty(),
            text(formData, WHY),
            text(formData, SEEN),
            formData.key())
        .confirmingMatches(formData.matchReason());
  }

  /** Whether the user has given a reason for not following the procedure. */
  public static boolean hasReason(FormData formData) {
    return !formData.text(WHY).isEmpty();
  }

  /** Whether the form includes the version tag of the state that the user saw. */
  public static boolean hasVersionTag(FormData formData) {
    return !formData.text(SEEN).isEmpty();
  }

  /** Returns the error for a command that needs a version tag when the form has none. */
  public static FieldError missingVersionError() {
    return FieldError.of(
        new Reason(
                Reason.Kind.STALE,
                "We could not check whether this page was up to date, so nothing has been saved"
                    + " yet.",
                Optional.empty(),
                Optional.empty(),
                Optional.empty())
            .withRemedy(
                "Your answers are still here. Check them against the latest details and send them"
                    + " again."),
        "");
  }

  /** Checks that a free-text reason is no longer than a narrative may be. */
  public static List<FieldError> checkLength(String field, FormData formData) {
    return TextInput.length(formData.text(field)) <= FieldKind.LONGEST_NARRATIVE
        ? List.of()
        : List.of(FieldError.input(field, "The reason must be 20,000 characters or fewer"));
  }

  /** Validates the basis, the time of a reported act and the override reason. */
  public static List<FieldError> validate(FormData formData) {
    List<FieldError> errors = new ArrayList<>(checkLength(WHY, formData));
    if (!BASES.contains(formData.text("basis"))) {
      errors.add(
          FieldError.input(
              "basis", "Select whether you are doing this now or it has already happened"));
    }
    if (formData.is("basis", "report")) {
      DateInput dated = DateInput.read(HAPPENED, formData);
      dated
          .errors()
          .ifPresent(w -> errors.add(FieldError.input(HAPPENED, "The date it happened " + w)));
      if (dated.when().isEmpty() && dated.errors().isEmpty()) {
        errors.add(FieldError.input(HAPPENED, "Enter when it happened"));
      }
    }
    return errors;
  }

  private static Optional<String> text(FormData formData, String name) {
    return Optional.of(formData.text(name)).filter(t -> !t.isEmpty());
  }
}
