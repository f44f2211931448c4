package org.candour.application.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;

/**
 * The current state of a draft.
 *
 * @param policy the newest text; if there are merge conflicts, the text that would result from
 *     resolving them for the later writer
 * @param revisions all revisions, oldest first
 * @param names the authors' names, by person id
 * @param base the version it amends: the one it was created from or, if that was withdrawn, that
 *     version's own base
 * @param following the later version to rebase it onto, if any
 * @param returned the entries that sent it back for changes, newest first
 * @param conflicts the merge conflicts with concurrent changes that prevented a save
 */
public record DraftView(
    DraftRow draft,
    PolicyText policy,
    List<RevisionRow> revisions,
    Map<String, String> names,
    int base,
    Optional<Integer> following,
    List<JournalEntry> returned,
    List<PolicyTextService.MergeConflict> conflicts) {
  public DraftView {
    revisions = List.copyOf(revisions);
    names = Map.copyOf(names);
    returned = List.copyOf(returned);
    conflicts = List.copyOf(conflicts);
  }

  /**
   * Returns whether the draft is based on a withdrawn version and so still contains its changes.
   */
  public boolean keepsWithdrawn() {
    return draft.basedOn() != base;
  }

  /** Returns whether a later version has changes that the draft lacks. */
  public boolean newer() {
    return following.isPresent();
  }

  /** Returns the newest revision. */
  public RevisionRow newest() {
    return revisions.get(revisions.size() - 1);
  }

  /** Returns the name of a revision's author. */
  public String name(RevisionRow revision) {
    return PersonNames.nameOf(names, revision.by());
  }

  /** Returns whether the person is one of the authors. */
  public boolean isBy(PersonId person) {
    return revisions.stream().anyMatch(revisionRow -> revisionRow.by().equals(person));
  }

  /** Returns a copy with the unsaved text and the merge conflicts that prevented saving it. */
  public DraftView withConflicts(PolicyText wanted, List<PolicyTextService.MergeConflict> parts) {
    return new DraftView(draft, wanted, revisions, names, base, following, returned, parts);
  }
}
