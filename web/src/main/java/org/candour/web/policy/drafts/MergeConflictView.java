package org.candour.web.policy.drafts;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.PolicyImportResult;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.ParsedDraft;
import org.candour.config.prose.PlainPolicy;

/**
 * A merge conflict: a section that two users changed.
 *
 * @param part the name of the section
 * @param newest its current content; empty if it was removed
 */
public record MergeConflictView(String part, String newest, String mine) {
  /**
   * Returns each conflict, as plain-language sentences where those differ.
   *
   * @param newest the text with the other user's changes; the draft holds what would be saved
   */
  static List<MergeConflictView> all(DraftView draft, String newest) {
    return between(draft.conflicts(), newest, draft.policy().text());
  }

  /** Like {@link #all}, for any two texts. */
  static List<MergeConflictView> between(
      List<PolicyTextService.MergeConflict> conflicts, String newest, String other) {
    Optional<EditablePolicy> text = EditablePolicy.of(other);
    Optional<PlainPolicy> plainPolicy = ParsedDraft.policy(newest);
    Optional<PlainPolicy> policy = ParsedDraft.policy(other);
    return conflicts.stream()
        .map(
            mergeConflict ->
                mergeConflict.path().isEmpty() || text.isEmpty()
                    ? new MergeConflictView("The whole text", "", "")
                    : of(
                        mergeConflict,
                        text.get(),
                        sentencesAt(plainPolicy, mergeConflict.path()),
                        sentencesAt(policy, mergeConflict.path())))
        .toList();
  }

  /**
   * Returns the changes that uploading an outdated file would revert, as sentences where possible.
   */
  static List<MergeConflictView> revertedBy(PolicyImportResult file, DraftView draft) {
    return file.undoes().isEmpty()
        ? all(draft.withConflicts(file.policy(), file.conflicts()), draft.policy().text())
        : file.undoes().stream()
            .map(
                changedSentence ->
                    new MergeConflictView(
                        changedSentence.chapter(), changedSentence.was(), changedSentence.is()))
            .toList();
  }

  private static String sentencesAt(Optional<PlainPolicy> policy, String path) {
    return policy.map(plainPolicy -> String.join(" ", plainPolicy.sentencesAbout(path))).orElse("");
  }

  private static MergeConflictView of(
      PolicyTextService.MergeConflict mergeConflict,
      EditablePolicy policy,
      String newestSentences,
      String userSentences) {
    FormErrorFormatter formatter = FormErrorFormatter.of(policy);
    boolean differ = !newestSentences.equals(userSentences);
    return new MergeConflictView(
        FormErrorFormatter.describeLocation(policy, mergeConflict.path()),
        mergeConflict.newest().isEmpty() || !differ
            ? formatter.value(mergeConflict.newest())
            : newestSentences,
        mergeConflict.mine().isEmpty() || !differ
            ? formatter.value(mergeConflict.mine())
            : userSentences);
  }
}
