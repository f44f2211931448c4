package org.candour.web.policy.drafts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.TemplateView;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.VersionView.Status;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.policy.ApprovalResponseFormatter;

/**
 * View model of the open draft, or of the options for starting one.
 *
 * @param draft its id; empty if no draft is open
 * @param returned the reasons why it was returned for changes, newest first
 * @param staleNotices notes on changes that it lacks from other versions or retains from a
 *     withdrawn one
 * @param update the label of the button that updates it
 * @param to the version that it would then be based on; empty if there is none
 * @param inBusinessUnit whether the user may change anything
 * @param aside the drafts that were set aside
 * @param versions the versions that a draft can start from
 * @param templates the templates that it can start from, each with its intended audience
 * @param clashes the merge conflicts with a newer version
 * @param waiting the version awaiting approval
 * @param asked the section that the user wants to edit once a draft is started
 */
public record DraftPage(
    String action,
    String draft,
    String basedOn,
    List<String> returned,
    List<String> staleNotices,
    String update,
    String to,
    boolean inBusinessUnit,
    List<Saved> saves,
    List<Link> aside,
    List<Link> versions,
    List<TemplateView> templates,
    List<Link> waiting,
    String versionsPage,
    String compare,
    String sandbox,
    List<MergeConflictView> clashes,
    List<FormData.HiddenField> asked,
    ErrorSummary errors) {

  /**
   * One saved revision.
   *
   * @param undo its number, for undoing it; 0 if there is nothing to undo
   */
  public record Saved(String what, String by, int undo, List<SentenceChangeView> changes) {}

  static DraftPage of(
      Caller caller,
      Optional<DraftView> open,
      List<DraftRow> all,
      List<VersionView> versions,
      List<TemplateView> templates,
      List<FieldError> errors,
      List<MergeConflictView> clashes,
      FormData formData) {
    return new DraftPage(
        PolicyUrls.draft(caller),
        open.map(draftView -> draftView.draft().id()).orElse(""),
        open.map(draftView -> "version " + draftView.base()).orElse(""),
        open.map(
                draftView -> ApprovalResponseFormatter.all(draftView.returned(), draftView.names()))
            .orElse(List.of()),
        open.map(draftView -> staleNotices(draftView, versions)).orElse(List.of()),
        open.filter(DraftView::newer).isPresent() ? "Update the draft" : "Remove those changes",
        open.flatMap(DraftView::following).map(version -> Integer.toString(version)).orElse(""),
        caller.inBusinessUnit(),
        open.map(DraftPage::saves).orElse(List.of()),
        all.stream()
            .filter(draftRow -> draftRow.state() == DraftRow.State.ASIDE)
            .map(draftRow -> Link.to(draftRow.title(), draftRow.id()))
            .toList(),
        versions.stream()
            .filter(
                versionView ->
                    versionView.status() != Status.WAITS && versionView.status() != Status.RETURNED)
            .map(versionView -> version(versionView, versions))
            .toList(),
        templates,
        versions.stream()
            .filter(versionView -> versionView.status() == Status.WAITS)
            .map(
                versionView ->
                    Link.to(
                        "Version " + versionView.version(),
                        PolicyUrls.proposal(caller, versionView.version())))
            .toList(),
        PolicyUrls.versions(caller),
        open.map(draftView -> PolicyUrls.compare(caller, draftView.base(), "draft")).orElse(""),
        PolicyUrls.sandbox(caller),
        clashes,
        formData.text("at").isEmpty()
            ? List.of()
            : Stream.of("at", "rule")
                .map(name -> new FormData.HiddenField(name, formData.text(name)))
                .toList(),
        ErrorSummary.of(errors));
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
    return switch (revisionRow.kind()) {
      case UNDONE -> "Earlier change undone";
      case UPDATED -> "Updated to match the published versions";
      default ->
          revisionRow.changes().isEmpty()
              ? "The text or its examples changed"
              : revisionRow.changes().size() == 1
                  ? "One sentence changed"
                  : revisionRow.changes().size() + " sentences changed";
    };
  }
}
