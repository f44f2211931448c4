package org.candour.casework.policy;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.casework.store.StoredFramework;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.casework.store.policy.DraftRow;
import org.candour.casework.store.policy.PolicyText;
import org.candour.casework.store.policy.RevisionRow;

/**
 * A draft that was set aside, with the details needed to decide whether to keep it.
 *
 * @param by the name of its last author
 * @param changes its changes, revision by revision
 * @param left why it may be obsolete; empty if nothing suggests that
 */
public record AsideDraft(
    DraftRow draft, String by, Instant at, List<ChangedSentence> changes, String left) {
  /** A draft completed within this time was written by an API client, not by hand. */
  private static final Duration AT_ONCE = Duration.ofSeconds(2);

  public AsideDraft {
    changes = List.copyOf(changes);
  }

  /** Returns a partnership's set-aside drafts, newest first. */
  static List<AsideDraft> all(DraftDesk desk) {
    List<DraftRow> aside =
        desk.all().stream().filter(one -> one.state() == DraftRow.State.ASIDE).toList();
    List<StoredFramework> versions =
        aside.isEmpty() ? List.of() : desk.request().tx().partnerships().frameworks(desk.p());
    return aside.stream().map(one -> of(desk, one, versions)).toList();
  }

  private static AsideDraft of(DraftDesk desk, DraftRow draft, List<StoredFramework> versions) {
    List<RevisionRow> saves = desk.store().revisions(desk.p(), draft.id());
    RevisionRow last = saves.get(saves.size() - 1);
    return new AsideDraft(
        draft,
        desk.request().data().names().getOrDefault(last.by().value(), last.by().value()),
        last.at(),
        saves.stream().flatMap(one -> one.changes().stream()).toList(),
        left(desk, draft, saves, versions));
  }

  private static String left(
      DraftDesk desk, DraftRow draft, List<RevisionRow> saves, List<StoredFramework> versions) {
    if (saves.size() == 1) {
      return "Nobody wrote in it.";
    }
    Optional<Integer> same = sayingTheSame(desk, desk.newest(draft), versions);
    if (same.isPresent()) {
      return "It says the same as version " + same.get() + ".";
    }
    Duration taken = Duration.between(saves.get(0).at(), saves.get(saves.size() - 1).at());
    boolean sent = saves.stream().anyMatch(one -> one.kind() == RevisionRow.Kind.SENT);
    return taken.compareTo(AT_ONCE) <= 0 && !sent
        ? "A program wrote it at once, and nobody has written in it since."
        : "";
  }

  private static Optional<Integer> sayingTheSame(
      DraftDesk desk, PolicyText draft, List<StoredFramework> versions) {
    return versions.stream()
        .filter(one -> desk.texts().same(one.text().utf8(), draft.text()))
        .filter(one -> desk.withExamples(one).examples().equals(draft.examples()))
        .map(StoredFramework::version)
        .max(Comparator.naturalOrder());
  }
}
