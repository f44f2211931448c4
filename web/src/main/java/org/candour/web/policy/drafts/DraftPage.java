package org.candour.web.policy.drafts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.VersionView.Status;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.policy.ApprovalResponseFormatter;

/**
 * View model of the open draft, or of the options for starting one.
 *
 * @param aside the drafts that were set aside
 * @param conflicts the merge conflicts with a newer version
 */
public record DraftPage(
    String action,
    String versionsPage,
    String sandbox,
    boolean canEdit,
    Optional<Open> open,
    StartOptions start,
    List<Link> aside,
    List<MergeConflictView> conflicts) {

  /**
   * The open draft.
   *
   * @param returned the reasons why it was returned for changes, newest first
   * @param staleNotices notes on changes that it lacks from other versions or retains from a
   *     withdrawn one
   * @param newerVersion the version that it can be updated to; empty if there is none
   */
  public record Open(
      String id,
      int basedOn,
      String compareUrl,
      List<String> returned,
      List<String> staleNotices,
      String newerVersion,
      List<Saved> saves) {}

  /**
   * What a draft can start from.
   *
   * @param waiting the version awaiting approval, which it cannot
   */
  public record StartOptions(List<Link> versions, List<Link> waiting) {}

  /**
   * One saved revision.
   *
   * @param undo its number, for undoing it; 0 if there is nothing to undo
   */
  public record Saved(String description, String by, int undo, List<SentenceChangeView> changes) {}

  static DraftPage of(
      Caller caller,
      Optional<DraftView> open,
      List<DraftRow> all,
      List<VersionView> versions,
      List<MergeConflictView> conflicts) {
    List<Link> aside =
        all.stream()
            .filter(draft -> draft.state() == DraftRow.State.ASIDE)
            .map(draft -> Link.to(draft.title(), draft.id()))
            .toList();
    return new DraftPage(
        PolicyUrls.draft(caller),
        PolicyUrls.versions(caller),
        PolicyUrls.sandbox(caller),
        caller.canEditPolicy(),
        open.map(draft -> openDraft(caller, draft, versions)),
        startOptions(caller, versions),
        aside,
        conflicts);
  }

  private static Open openDraft(Caller caller, DraftView draft, List<VersionView> versions) {
    return new Open(
        draft.draft().id(),
        draft.base(),
        PolicyUrls.compare(caller, draft.base(), "draft"),
        ApprovalResponseFormatter.all(draft.returned(), draft.names()),
        staleNotices(draft, versions),
        draft.following().map(String::valueOf).orElse(""),
        saves(draft));
  }

  private static StartOptions startOptions(Caller caller, List<VersionView> versions) {
    List<Link> bases = new ArrayList<>();
    List<Link> waiting = new ArrayList<>();
    for (VersionView view : versions) {
      if (view.status() == Status.WAITS) {
        waiting.add(
            Link.to("Version " + view.version(), PolicyUrls.proposal(caller, view.version())));
      } else if (view.status() != Status.RETURNED) {
        bases.add(version(view, versions));
      }
    }
    return new StartOptions(bases, waiting);
  }

  private static List<String> staleNotices(DraftView draft, List<VersionView> versions) {
    List<String> staleNotices = new ArrayList<>();
    if (draft.keepsWithdrawn()) {
      staleNotices.add(
          "Version "
              + draft.draft().basedOn()
              + ", which this draft is based on, was withdrawn. Its changes are still in the"
              + " draft, and the approver will see them.");
    }
    if (draft.newer()) {
      staleNotices.add(
          versions.stream()
              .filter(versionView -> draft.following().equals(Optional.of(versionView.version())))
              .findFirst()
              .map(DraftPage::describeMissingVersion)
              .orElse("Another version was published."));
    }
    return staleNotices;
  }

  private static String describeMissingVersion(VersionView following) {
    boolean ahead = following.status() == Status.SCHEDULED;
    return "Version "
        + following.version()
        + (ahead ? " takes" : " took")
        + " effect on "
        + LondonTime.format(following.from())
        + ". Its changes are not in this draft."
        + (ahead
            ? " If your draft will take effect before that date, you do not need to update" + " it."
            : "");
  }

  /** The latest approved version is the default, so that a draft does not undo its changes. */
  private static Link version(VersionView versionView, List<VersionView> all) {
    int latest =
        all.stream()
            .filter(
                other -> other.status() == Status.IN_FORCE || other.status() == Status.SCHEDULED)
            .mapToInt(VersionView::version)
            .max()
            .orElse(0);
    String text =
        "Version "
            + versionView.version()
            + ", "
            + versionView.status().label().toLowerCase(Locale.UK);
    return new Link(text, Integer.toString(versionView.version()), versionView.version() == latest);
  }

  /** Returns the saved revisions, newest first. */
  private static List<Saved> saves(DraftView draft) {
    List<Saved> saves = new ArrayList<>();
    for (RevisionRow revisionRow : draft.revisions()) {
      if (revisionRow.kind() != RevisionRow.Kind.BEGUN
          && revisionRow.kind() != RevisionRow.Kind.SENT) {
        saves.add(
            new Saved(
                describe(revisionRow),
                draft.name(revisionRow) + ", " + LondonTime.format(revisionRow.at()),
                revisionRow.revision(),
                SentenceChangeView.all(revisionRow.changes())));
      }
    }
    Collections.reverse(saves);
    return List.copyOf(saves);
  }

  private static String describe(RevisionRow revisionRow) {
    int changes = revisionRow.changes().size();
    return switch (revisionRow.kind()) {
      case UNDONE -> "Earlier change undone";
      case UPDATED -> "Updated to match the published versions";
      default ->
          changes == 0
              ? "The text or its examples changed"
              : Plural.choose(changes, "One sentence", changes + " sentences") + " changed";
    };
  }
}
