package org.candour.web.reviews.publication;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.time.LondonTime;
import org.candour.engine.contacts.SignificantDate;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * View model of a case's Publication tab.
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
    List<ReleasePanel> releases,
    ErrorSummary errors) {

  /**
   * Builds the page.
   *
   * @param sent the release whose form was submitted with these errors, if any
   */
  static PublicationPage of(
      PublicationView view, Optional<ReviewStepKey> sent, FormData form, List<FieldError> errors) {
    Caller caller = view.caseView().caller();
    List<SignificantDate> near = view.datesNear(view.today());
    // One release shows its forms at a time, so that their controls have distinct ids.
    Optional<ReviewStepKey> active =
        sent.filter(key -> view.release(key.review(), key.step()).isPresent())
            .or(
                () ->
                    view.releases().stream()
                        .sorted(
                            Comparator.comparing(
                                release ->
                                    !release
                                        .status()
                                        .assignee()
                                        .equals(Optional.of(caller.user().person()))))
                        .filter(release -> release.status().draft().isPresent())
                        .map(release -> release.status().key())
                        .findFirst());
    return new PublicationPage(
        CaseHeader.of(view.caseView(), "/publication"),
        view.publicPage(),
        caller.inBusinessUnit() ? PublicationUrls.settings(caller) : "",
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
                        active.equals(Optional.of(release.status().key())),
                        form,
                        errors))
            .toList(),
        ErrorSummary.of(errors));
  }

  private static String describe(SignificantDate date) {
    return LondonTime.format(date.day()) + ": " + date.description();
  }
}
