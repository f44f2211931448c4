package org.candour.web.policy.drafts;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
import org.candour.config.UploadContext;
import org.candour.config.error.FrameworkError;
import org.candour.web.common.Link;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;

/**
 * View model of the draft's text editor.
 *
 * @param what whether it shows the policy or the examples
 * @param revision the token of the revision that the form is based on
 * @param part the path of the section shown; empty for the whole document
 * @param parts the separately editable sections
 * @param older whether the text is outdated and would revert the listed changes
 * @param missingChanges if the text lacks changes by others that can be kept, how it was sent
 *     (field or file); otherwise empty
 * @param lines the text split into lines, which validation errors link to
 */
public record DraftTextPage(
    String action,
    String what,
    String part,
    String revision,
    String text,
    List<String> lines,
    List<Link> tabs,
    List<Link> parts,
    List<LineError> frameworkErrors,
    List<MergeConflictView> clashes,
    String back,
    String fileError,
    boolean older,
    String missingChanges,
    ErrorSummary errors) {
  /** The field that confirms that the user has seen what their text reverts. */
  static final String ASKED = "asked";

  /** The field that asks to keep changes by others. Its value says how the text was first sent. */
  static final String KEEPS = "keeps";

  /** A validation error on a line. */
  public record LineError(int line, String message, String fix) {
    static LineError of(FrameworkError error) {
      return new LineError(error.location().line(), error.message(), error.suggestedFix());
    }
  }

  /**
   * Builds the page.
   *
   * @param policy the whole policy text, against which examples are validated
   */
  static DraftTextPage of(
      Caller caller,
      DraftTextSelector selector,
      String revision,
      String text,
      String policy,
      List<Link> parts,
      List<MergeConflictView> clashes,
      List<FieldError> errors) {
    String action = PolicyUrls.draft(caller) + "/text";
    boolean examples = selector.examples();
    return new DraftTextPage(
        action,
        examples ? DraftTextSelector.EXAMPLES : DraftTextSelector.POLICY,
        selector.part(),
        revision,
        text,
        text.lines().toList(),
        List.of(
            new Link("Policy", action, !examples && selector.part().isEmpty()),
            new Link("Examples", action + "?what=" + DraftTextSelector.EXAMPLES, examples)),
        examples ? List.of() : parts,
        selector.part().isEmpty()
            ? frameworkErrors(caller, examples, examples ? policy : text, examples ? text : "")
            : List.of(),
        clashes,
        PolicyUrls.draft(caller),
        FieldError.messageFor(UploadedPolicyText.FIELD, errors),
        false,
        "",
        ErrorSummary.of(errors));
  }

  /** Returns a copy that asks for confirmation before saving an outdated text. */
  DraftTextPage confirmingOutdated() {
    return withPrompt(true, "");
  }

  /** Returns a copy that asks whether to keep the changes by others that the text lacks. */
  DraftTextPage confirmingMissingChanges(boolean file) {
    return withPrompt(false, file ? UploadedPolicyText.FIELD : "field");
  }

  private DraftTextPage withPrompt(boolean undoes, String how) {
    return new DraftTextPage(
        action,
        what,
        part,
        revision,
        text,
        lines,
        tabs,
        parts,
        frameworkErrors,
        clashes,
        back,
        fileError,
        undoes,
        how,
        errors);
  }

  /** Returns the validation errors in the policy, or in the definition of its examples. */
  static List<LineError> frameworkErrors(
      Caller caller, boolean ofExamples, String policy, String examples) {
    FrameworkReader reader = new FrameworkReader();
    FrameworkReadResult read =
        reader.read(
            policy.getBytes(StandardCharsets.UTF_8),
            new UploadContext(Optional.of(caller.user().partnership()), Optional.empty()));
    List<FrameworkError> errors =
        ofExamples
            ? read.framework()
                .filter(framework -> !examples.isBlank())
                .map(
                    framework ->
                        reader.examples(framework, examples.getBytes(StandardCharsets.UTF_8)))
                .map(FrameworkReadResult::frameworkErrors)
                .orElse(List.of())
            : read.frameworkErrors();
    return errors.stream().map(LineError::of).toList();
  }
}
