package org.candour.application.policy;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.policytext.PolicyTextService.MergeConflict;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;

/**
 * The result of merging a text from a user's file with the changes others have made since it was
 * exported.
 *
 * @param policy the resulting text
 * @param older whether others have changed anything since
 * @param needsConfirmation whether it would revert any of those changes, and so needs confirmation
 * @param undoes the sentences that would be reverted, in their current and resulting forms
 * @param conflicts the sections changed by both sides, resolved in favour of the file
 */
public record PolicyImportResult(
    PolicyText policy,
    boolean older,
    boolean needsConfirmation,
    List<ChangedSentence> undoes,
    List<MergeConflict> conflicts) {
  /** The maximum number of reverted sentences reported. */
  private static final int MAX_REASONS = 20;

  public PolicyImportResult {
    undoes = List.copyOf(undoes);
    conflicts = List.copyOf(conflicts);
  }

  /**
   * Merges the file into the newest text, section by section.
   *
   * @param base the text on which the file is based
   * @param policyText the base with the file's changes
   * @param alone the result of simply replacing the newest text with the file
   */
  static PolicyImportResult of(
      PolicyTextService texts,
      PolicyText base,
      PolicyText newest,
      PolicyText policyText,
      PolicyText alone) {
    if (same(texts, base, newest)) {
      return new PolicyImportResult(alone, false, false, List.of(), List.of());
    }
    PolicyTextService.Merged text = texts.merge(base.text(), newest.text(), policyText.text());
    PolicyTextService.Merged examples =
        texts.merge(base.examples(), newest.examples(), policyText.examples());
    PolicyText both = new PolicyText(text.text(), examples.text());
    List<MergeConflict> conflicts = new ArrayList<>(text.conflicts());
    conflicts.addAll(examples.conflicts());
    if (conflicts.isEmpty() && !same(texts, both, newest)) {
      return new PolicyImportResult(both, true, false, List.of(), conflicts);
    }
    // a conflict, or the file adds nothing: it is stale, or the user wants to revert to it
    PolicyText after = conflicts.isEmpty() ? alone : both;
    return new PolicyImportResult(
        after,
        true,
        true,
        texts.revertedChanges(base.text(), newest.text(), after.text()),
        conflicts);
  }

  /** Returns a copy that also needs confirmation for reverting the given changes. */
  PolicyImportResult lacking(List<ChangedSentence> changes) {
    return changes.isEmpty()
        ? this
        : new PolicyImportResult(policy, true, true, changes, conflicts);
  }

  /** Returns why confirmation is needed: the first reverted changes, and a count of the rest. */
  List<Reason> reasons() {
    List<String> sentences =
        new ArrayList<>(
            undoes.stream().limit(MAX_REASONS).map(PolicyImportResult::describe).toList());
    int unlisted = undoes.size() - sentences.size();
    if (undoes.isEmpty()) {
      sentences.add("Your text and a later version both change the same section.");
    } else if (unlisted > 0) {
      sentences.add("Your text would also undo " + Plural.count(unlisted, "more change") + ".");
    }
    return sentences.stream()
        .map(
            message ->
                Reason.integrity("undoes", message)
                    .withRemedy(
                        "Add the change to your text, or confirm that you want to undo it."
                            + " If your text is based on an earlier version, set its “version”"
                            + " to that number."))
        .toList();
  }

  private static String describe(ChangedSentence change) {
    String start = change.chapter() + ": a later version ";
    if (change.was().isEmpty()) {
      return start + "removed this, but your text includes it: “" + change.is() + "”.";
    }
    if (change.is().isEmpty()) {
      return start + "added this, but your text does not include it: “" + change.was() + "”.";
    }
    return start + "says “" + change.was() + "”, but your text says “" + change.is() + "”.";
  }

  private static boolean same(PolicyTextService texts, PolicyText policyText, PolicyText other) {
    return policyText.examples().equals(other.examples())
        && texts.same(policyText.text(), other.text());
  }
}
