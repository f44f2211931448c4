package org.candour.casework.policy;

import java.util.ArrayList;
import java.util.List;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.request.PolicyTexts.Clash;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.casework.store.policy.PolicyText;
import org.candour.rule.Reason;

/**
 * The result of merging a text from a user's file with the changes others have made since it was
 * exported.
 *
 * @param policy the resulting text
 * @param older whether others have changed anything since
 * @param asks whether it would revert any of those changes, and so needs confirmation
 * @param undoes the sentences that would be reverted, in their current and resulting forms
 * @param clashes the sections changed by both sides, resolved in favour of the file
 */
public record OlderText(
    PolicyText policy,
    boolean older,
    boolean asks,
    List<ChangedSentence> undoes,
    List<Clash> clashes) {
  /** The maximum number of reverted sentences reported. */
  private static final int MOST = 20;

  public OlderText {
    undoes = List.copyOf(undoes);
    clashes = List.copyOf(clashes);
  }

  /**
   * Merges the file into the newest text, section by section.
   *
   * @param base the text on which the file is based
   * @param mine the base with the file's changes
   * @param alone the result of simply replacing the newest text with the file
   */
  static OlderText of(
      PolicyTexts texts, PolicyText base, PolicyText newest, PolicyText mine, PolicyText alone) {
    if (same(texts, base, newest)) {
      return new OlderText(alone, false, false, List.of(), List.of());
    }
    PolicyTexts.Merged text = texts.merge(base.text(), newest.text(), mine.text());
    PolicyTexts.Merged examples = texts.merge(base.examples(), newest.examples(), mine.examples());
    PolicyText both = new PolicyText(text.text(), examples.text());
    List<Clash> clashes = new ArrayList<>(text.clashes());
    clashes.addAll(examples.clashes());
    if (clashes.isEmpty() && !same(texts, both, newest)) {
      return new OlderText(both, true, false, List.of(), clashes);
    }
    // a conflict, or the file adds nothing: it is stale, or the user wants to revert to it
    PolicyText after = clashes.isEmpty() ? alone : both;
    return new OlderText(
        after, true, true, texts.undone(base.text(), newest.text(), after.text()), clashes);
  }

  /** Returns a copy that also needs confirmation for reverting the given changes. */
  OlderText lacking(List<ChangedSentence> changes) {
    return changes.isEmpty() ? this : new OlderText(policy, true, true, changes, clashes);
  }

  /** Returns why confirmation is needed: one reason for each reverted change. */
  List<Reason> reasons() {
    List<String> says =
        undoes.isEmpty()
            ? List.of("A later version and this text changed the same part.")
            : undoes.stream().map(OlderText::says).toList();
    return says.stream()
        .limit(MOST)
        .map(
            one ->
                Reason.integrity("undoes", one)
                    .toMend(
                        "Take it into your text. If that was made from an earlier version, let its"
                            + " “version” say which. Or say that you mean to undo it."))
        .toList();
  }

  private static String says(ChangedSentence one) {
    return one.chapter()
        + ": "
        + (one.was().isEmpty()
            ? "a later version took this out, and your text has it again: “" + one.is() + "”."
            : one.is().isEmpty()
                ? "a later version added this, and your text does not have it: “" + one.was() + "”."
                : "a later version says “" + one.was() + "”, and your text “" + one.is() + "”.");
  }

  private static boolean same(PolicyTexts texts, PolicyText one, PolicyText other) {
    return one.examples().equals(other.examples()) && texts.same(one.text(), other.text());
  }
}
