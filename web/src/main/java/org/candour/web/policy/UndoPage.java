package org.candour.web.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.policy.DraftView;
import org.candour.config.edit.YamlLayout;
import org.candour.config.published.DraftPolicies;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/**
 * View model that explains why a change to the draft was not undone, and what can be done instead.
 *
 * @param sentences the reasons, as sentences
 * @param draft the URL of the draft
 * @param revision the token of the change
 * @param upTo the newest revision, if the later changes can be undone too; otherwise 0
 * @param changes the sentences that would then change
 */
public record UndoPage(
    String title,
    List<String> sentences,
    String draft,
    String revision,
    int upTo,
    List<Row> changes) {
  public UndoPage {
    sentences = List.copyOf(sentences);
    changes = List.copyOf(changes);
  }

  /** A sentence as it is now and as it would become. */
  public record Row(String part, String newest, String mine) {}

  /** Builds the page for a refusal that offers no alternative. */
  static UndoPage refused(String title, List<String> sentences, String draft) {
    return new UndoPage(title, sentences, draft, "", 0, List.of());
  }

  /**
   * Builds the page for a conflict with later changes to the same sections.
   *
   * @param view the draft with the text that would result
   * @param texts returns the text of any revision
   */
  static UndoPage conflict(
      DraftView view, int revision, PersonId person, String draft, IntFunction<PolicyText> texts) {
    int newest = view.draft().revision();
    List<String> sentences = new ArrayList<>();
    List<Object> before = conflictingValues(view, texts.apply(revision));
    for (RevisionRow revisionRow : view.revisions()) {
      if (revisionRow.revision() > revision) {
        List<Object> after = conflictingValues(view, texts.apply(revisionRow.revision()));
        if (!after.equals(before)) {
          String by = revisionRow.by().equals(person) ? "You" : view.name(revisionRow);
          sentences.add(
              by
                  + " changed the same section again on "
                  + LondonTime.format(revisionRow.at())
                  + ".");
        }
        before = after;
      }
    }
    return new UndoPage(
        "This has been changed again since",
        sentences.stream().distinct().toList(),
        draft,
        DraftRevisionToken.of(view.draft(), revision),
        newest,
        DraftPolicies.between(texts.apply(newest).text(), view.policy().text()).stream()
            .map(
                changedSentence ->
                    new Row(
                        changedSentence.chapter(),
                        changedSentence.was().isEmpty()
                            ? "Not in the draft."
                            : changedSentence.was(),
                        changedSentence.is().isEmpty()
                            ? "It would be removed."
                            : changedSentence.is()))
            .toList());
  }

  /** Returns the values of the conflicting sections in a policy text and its examples. */
  private static List<Object> conflictingValues(DraftView view, PolicyText policy) {
    return Stream.of(policy.text(), policy.examples())
        .map(YamlLayout::of)
        .<Object>flatMap(
            layout ->
                view.conflicts().stream()
                    .map(PolicyTextService.MergeConflict::path)
                    .map(path -> layout.flatMap(yamlLayout -> yamlLayout.value(path))))
        .toList();
  }
}
