package org.candour.web.policy.parts;

import java.util.List;
import org.candour.application.common.store.policy.RevisionRow;

/**
 * View model of the banner that confirms a save, and offers to undo it.
 *
 * @param back the page to return to after undoing it
 */
public record SavedChange(String title, boolean undone, String action, String token, String back) {
  /** Returns the banner for the revision that a query names, if the draft has that revision. */
  static List<SavedChange> of(OpenDraft draft, String revision, String pageUrl) {
    return draft.draft().revisions().stream()
        .filter(row -> Integer.toString(row.revision()).equals(revision))
        .map(
            row ->
                new SavedChange(
                    "The change just saved",
                    row.kind() == RevisionRow.Kind.UNDONE,
                    draft.url() + "/undo",
                    draft.revisionToken(row.revision()),
                    draft.returnValue(pageUrl)))
        .toList();
  }
}
