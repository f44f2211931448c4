package org.candour.web.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.candour.casework.command.Terms;
import org.candour.form.FieldKind;
import org.candour.form.Typed;
import org.candour.journal.Basis;
import org.candour.rule.Reason;

/**
 * The form fields common to commands: whether the act is done now or reported afterwards, any
 * override reason, and the version that the user saw.
 *
 * @param asksWhy whether a rule can be overridden with a reason
 * @param seen the version tag for optimistic locking
 * @param key the idempotency key
 */
public record TermsFields(
    boolean report,
    Question.Parts happened,
    String happenedError,
    boolean asksWhy,
    String why,
    String whyError,
    String seen,
    String key) {
  static final String HAPPENED = "happened";
  private static final String WHY = "why";
  private static final String SEEN = "seen";
  private static final Set<String> BASES = Set.of("", "act", "report");

  /** Builds the view model. */
  public static TermsFields of(
      Submitted said, boolean asksWhy, String seen, List<FieldError> wrong) {
    return new TermsFields(
        said.is("basis", "report"),
        Question.Parts.of(HAPPENED, said),
        FieldError.with(HAPPENED, wrong),
        asksWhy || !said.text(WHY).isEmpty(),
        said.text(WHY),
        FieldError.with(WHY, wrong),
        seen,
        UUID.randomUUID().toString());
  }

  /**
   * Returns the command options that a form specifies. Call only after {@link #wrong} has returned
   * no errors.
   */
  public static Terms terms(Submitted said) {
    boolean report = said.is("basis", "report");
    return new Terms(
        report ? Basis.REPORT : Basis.ACT,
        report ? Dated.read(HAPPENED, said).when() : Optional.empty(),
        text(said, WHY),
        text(said, SEEN),
        said.key());
  }

  /** Whether the form includes the version tag of the state that the user saw. */
  public static boolean restsOnWhatWasSeen(Submitted said) {
    return !said.text(SEEN).isEmpty();
  }

  /** Returns the error for a command that needs a version tag when the form has none. */
  public static FieldError unseen() {
    return FieldError.of(
        new Reason(
                Reason.Kind.STALE,
                "The form did not say how things stood when you opened it, so nothing was saved"
                    + " yet.",
                Optional.empty(),
                Optional.empty(),
                Optional.empty())
            .toMend(
                "Your answers are still here. Check them against how it is now, and send them"
                    + " again."),
        "");
  }

  /** Checks that a free-text reason is no longer than a narrative may be. */
  public static List<FieldError> overlong(String field, Submitted said) {
    return Typed.length(said.text(field)) <= FieldKind.LONGEST_NARRATIVE
        ? List.of()
        : List.of(FieldError.input(field, "The reason must be 20,000 characters or fewer"));
  }

  /** Validates the basis, the time of a reported act and the override reason. */
  public static List<FieldError> wrong(Submitted said) {
    List<FieldError> wrong = new ArrayList<>(overlong(WHY, said));
    if (!BASES.contains(said.text("basis"))) {
      wrong.add(FieldError.input("basis", "Choose whether you do it now or report it"));
    }
    if (said.is("basis", "report")) {
      Dated dated = Dated.read(HAPPENED, said);
      dated.wrong().ifPresent(w -> wrong.add(FieldError.input(HAPPENED, "When it happened " + w)));
      if (dated.when().isEmpty() && dated.wrong().isEmpty()) {
        wrong.add(FieldError.input(HAPPENED, "Enter when it happened"));
      }
    }
    return wrong;
  }

  private static Optional<String> text(Submitted said, String name) {
    return Optional.of(said.text(name)).filter(t -> !t.isEmpty());
  }
}
