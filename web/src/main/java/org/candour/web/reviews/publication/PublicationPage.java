package org.candour.web.reviews.publication;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.contacts.SignificantDate;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.FormView;

/**
 * View model of a case's publication page, which opens from its Reports page.
 *
 * @param settingsHref the page that turns the public page on or off; empty if the user cannot
 * @param datesNow the family's dates that are close to today
 * @param datesAhead those in the weeks after that
 */
public record PublicationPage(
    CaseHeader head,
    boolean publicPage,
    String settingsHref,
    List<String> datesNow,
    List<String> datesAhead,
    List<ReleasePanel> releases) {

  /**
   * Builds the page.
   *
   * @param selected the release whose form was asked for or submitted, if any
   */
  static PublicationPage of(PublicationView view, Optional<ReviewStepKey> selected, FormView form) {
    Caller caller = view.caseView().caller();
    List<SignificantDate> near = view.datesNear(view.today());
    // One release shows its forms at a time, so that their controls have distinct ids.
    Optional<ReviewStepKey> active =
        selected
            .filter(key -> view.release(key.review(), key.step()).isPresent())
            .or(() -> firstDraft(view));
    return new PublicationPage(
        CaseHeader.of(view.caseView(), "/report"),
        view.publicPage(),
        caller.canManageSettings() ? PublicationUrls.settings(caller) : "",
        near.stream().map(PublicationPage::describe).toList(),
        view.familyDates().stream()
            .filter(date -> !near.contains(date))
            .map(PublicationPage::describe)
            .toList(),
        view.releases().stream()
            .map(
                release ->
                    ReleasePanel.of(
                        view,
                        release,
                        active.map(release.status().key()::equals).orElse(true),
                        form))
            .toList());
  }

  /** Finds a release with a draft, preferring one that waits for the reader. */
  private static Optional<ReviewStepKey> firstDraft(PublicationView view) {
    Optional<PersonId> reader = Optional.of(view.caseView().caller().user().person());
    List<ReleaseStatus> drafts =
        view.releases().stream()
            .map(ReleaseView::status)
            .filter(status -> status.draft().isPresent())
            .toList();
    return drafts.stream()
        .filter(status -> status.assignee().equals(reader))
        .findFirst()
        .or(() -> drafts.stream().findFirst())
        .map(ReleaseStatus::key);
  }

  private static String describe(SignificantDate date) {
    return LondonTime.format(date.day()) + ": " + date.description();
  }
}
