package org.candour.web.policy.drafts;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
import org.candour.config.UploadContext;
import org.candour.config.error.FrameworkError;
import org.candour.web.common.Link;

/**
 * View model of the draft's text editor.
 *
 * @param kind whether it shows the policy or the examples
 * @param revision the token of the revision that the form is based on
 * @param part the path of the section shown; empty for the whole document
 * @param parts the separately editable sections
 * @param lines the text split into lines, which validation errors link to
 */
public record DraftTextPage(
    String action,
    String kind,
    String part,
    String revision,
    String text,
    List<String> lines,
    List<Link> tabs,
    List<Link> parts,
    List<LineError> frameworkErrors,
    Conflict conflict,
    String back) {
  /** The field that confirms that the user has seen what their text reverts. */
  static final String ASKED = "asked";

  /** The field that asks to keep changes by others. Its value says how the text was first sent. */
  static final String KEEPS = "keeps";

  /**
   * Changes by others that the user must see before their text is saved.
   *
   * @param older whether the text is outdated and would revert them
   * @param missingFrom if the text lacks them and they can be kept, how it was sent (field or
   *     file); otherwise empty
   */
  public record Conflict(List<MergeConflictView> changes, boolean older, String missingFrom) {
    static final Conflict NONE = sameSection(List.of());

    static Conflict sameSection(List<MergeConflictView> changes) {
      return new Conflict(changes, false, "");
    }

    static Conflict outdated(List<MergeConflictView> changes) {
      return new Conflict(changes, true, "");
    }

    static Conflict missing(List<MergeConflictView> changes, boolean uploaded) {
      return new Conflict(changes, false, uploaded ? UploadedPolicyText.FIELD : "field");
    }

    public boolean exists() {
      return older || !changes.isEmpty();
    }
  }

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
      Conflict conflict) {
    String action = PolicyUrls.draft(caller) + "/text";
    boolean examples = selector.examples();
    String checkedPolicy = examples ? policy : text;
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
            ? frameworkErrors(caller, examples, checkedPolicy, text)
            : List.of(),
        conflict,
        PolicyUrls.draft(caller));
  }

  /**
   * A browser drops a line break at the start of a text area, so this one protects any in the text.
   */
  public String editorText() {
    return "\n" + text;
  }

  /** Returns the validation errors in the policy, or in the definition of its examples. */
  static List<LineError> frameworkErrors(
      Caller caller, boolean ofExamples, String policy, String examples) {
    FrameworkReader reader = new FrameworkReader();
    FrameworkReadResult read =
        reader.read(
            policy, new UploadContext(Optional.of(caller.user().partnership()), Optional.empty()));
    if (!ofExamples) {
      return lineErrors(read);
    }
    if (examples.isBlank() || read.framework().isEmpty()) {
      return List.of();
    }
    return lineErrors(reader.examples(read.framework().get(), examples));
  }

  private static List<LineError> lineErrors(FrameworkReadResult result) {
    return result.draftErrors().stream().map(LineError::of).toList();
  }
}
