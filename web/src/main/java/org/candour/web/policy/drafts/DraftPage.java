package org.candour.web.policy.drafts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.policy.DraftView;
import org.candour.casework.policy.TemplateView;
import org.candour.casework.policy.VersionView;
import org.candour.casework.policy.VersionView.Stands;
import org.candour.casework.request.Caller;
import org.candour.casework.store.policy.DraftRow;
import org.candour.casework.store.policy.RevisionRow;
import org.candour.time.Civil;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.policy.Answered;
import org.candour.web.shared.Link;

/**
 * View model of the open draft, or of the options for starting one.
 *
 * @param draft its id; empty if no draft is open
 * @param returned the reasons why it was returned for changes, newest first
 * @param behind notes on changes that it lacks from other versions or retains from a withdrawn one
 * @param update the label of the button that updates it
 * @param to the version that it would then be based on; empty if there is none
 * @param runs whether the user may change anything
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
    List<String> behind,
    String update,
    String to,
    boolean runs,
    List<Saved> saves,
    List<Link> aside,
    List<Link> versions,
    List<TemplateView> templates,
    List<Link> waiting,
    String versionsPage,
    String compare,
    String sandbox,
    List<ClashView> clashes,
    List<Submitted.Carried> asked,
    ErrorSummary wrong) {

  /**
   * One saved revision.
   *
   * @param undo its number, for undoing it; 0 if there is nothing to undo
   */
  public record Saved(String what, String by, int undo, List<ChangeView> changes) {}

  static DraftPage of(
      Caller caller,
      Optional<DraftView> open,
      List<DraftRow> all,
      List<VersionView> versions,
      List<TemplateView> templates,
      List<FieldError> wrong,
      List<ClashView> clashes,
      Submitted said) {
    return new DraftPage(
        PolicyAddress.draft(caller),
        open.map(it -> it.draft().id()).orElse(""),
        open.map(it -> "version " + it.base()).orElse(""),
        open.map(it -> Answered.all(it.returned(), it.names())).orElse(List.of()),
        open.map(it -> behind(it, versions)).orElse(List.of()),
        open.filter(DraftView::newer).isPresent() ? "Bring it up to date" : "Take them out",
        open.flatMap(DraftView::following).map(version -> Integer.toString(version)).orElse(""),
        caller.runs(),
        open.map(DraftPage::saves).orElse(List.of()),
        all.stream()
            .filter(one -> one.state() == DraftRow.State.ASIDE)
            .map(one -> Link.to(one.title(), one.id()))
            .toList(),
        versions.stream()
            .filter(one -> one.stands() != Stands.WAITS && one.stands() != Stands.RETURNED)
            .map(DraftPage::version)
            .toList(),
        templates,
        versions.stream()
            .filter(one -> one.stands() == Stands.WAITS)
            .map(
                one ->
                    Link.to(
                        "Version " + one.version(), PolicyAddress.proposal(caller, one.version())))
            .toList(),
        PolicyAddress.versions(caller),
        open.map(it -> PolicyAddress.compare(caller, it.base(), "draft")).orElse(""),
        PolicyAddress.sandbox(caller),
        clashes,
        said.text("at").isEmpty()
            ? List.of()
            : Stream.of("at", "rule")
                .map(name -> new Submitted.Carried(name, said.text(name)))
                .toList(),
        ErrorSummary.of(wrong));
  }

  private static List<String> behind(DraftView draft, List<VersionView> versions) {
    List<String> behind = new ArrayList<>();
    if (draft.keepsWithdrawn()) {
      behind.add(
          "Version "
              + draft.draft().basedOn()
              + ", from which this draft was made, was withdrawn. Its changes are still in the"
              + " draft, and whoever approves it will see them.");
    }
    if (draft.newer()) {
      behind.add(
          versions.stream()
              .filter(one -> draft.following().equals(Optional.of(one.version())))
              .findFirst()
              .map(DraftPage::lacks)
              .orElse("Another version was published."));
    }
    return behind;
  }

  private static String lacks(VersionView following) {
    boolean ahead = following.stands() == Stands.SCHEDULED;
    return "Version "
        + following.version()
        + (ahead ? " takes" : " took")
        + " effect on "
        + Civil.words(following.from())
        + ". Its changes are not in this draft."
        + (ahead ? " If yours is to hold before that day, leave it so." : "");
  }

  private static Link version(VersionView one) {
    String words = "Version " + one.version() + ", " + one.stands().words().toLowerCase(Locale.UK);
    return new Link(words, Integer.toString(one.version()), one.stands() == Stands.IN_FORCE);
  }

  /** Returns the saved revisions, newest first. */
  private static List<Saved> saves(DraftView draft) {
    List<Saved> saves = new ArrayList<>();
    for (RevisionRow one : draft.revisions()) {
      if (one.kind() != RevisionRow.Kind.BEGUN && one.kind() != RevisionRow.Kind.SENT) {
        saves.add(
            new Saved(
                what(one),
                draft.name(one) + ", " + Civil.words(one.at()),
                one.revision(),
                ChangeView.all(one.changes())));
      }
    }
    Collections.reverse(saves);
    return List.copyOf(saves);
  }

  private static String what(RevisionRow one) {
    return switch (one.kind()) {
      case UNDONE -> "An earlier change undone";
      case UPDATED -> "Brought in line with the published versions";
      default ->
          one.changes().isEmpty()
              ? "The text or its examples changed"
              : one.changes().size() == 1
                  ? "One sentence changed"
                  : one.changes().size() + " sentences changed";
    };
  }
}
