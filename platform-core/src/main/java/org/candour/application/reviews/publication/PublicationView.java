package org.candour.application.reviews.publication;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.learning.Themes;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.SignificantDate;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.publication.ReleaseStatus;

/**
 * What a case's reviews publish, for one reader.
 *
 * @param publicPage whether the partnership's public page is on
 * @param familyDates the birthdays and anniversaries in the coming weeks
 */
public record PublicationView(
    CaseView caseView,
    LocalDate today,
    boolean publicPage,
    List<SignificantDate> familyDates,
    List<ReleaseView> releases) {

  public PublicationView {
    familyDates = List.copyOf(familyDates);
    releases = List.copyOf(releases);
  }

  /** Whether this reader has anything to see about publication. */
  public static boolean isAvailable(CaseView view) {
    return view.assessment().reviews().stream().anyMatch(review -> !steps(view, review).isEmpty());
  }

  /** Returns the steps of a review whose publication is in sight or has been begun. */
  static List<StepStatus> steps(CaseView view, ReviewStatus review) {
    List<ReviewStepKey> begun =
        ReleaseStatus.all(view.history()).stream().map(ReleaseStatus::key).toList();
    return review.steps().stream()
        .filter(step -> view.reads(review.review()) && step.step() instanceof Step.Obligation)
        .filter(
            step ->
                PublicationChecklist.isInSight(review, step)
                    || begun.contains(new ReviewStepKey(review.review(), step.step().id())))
        .toList();
  }

  /** Whether anyone can still work on the next edition of a release. */
  public boolean isOpenToChange(ReleaseView release) {
    return !release.isRuledOut() && !caseView.caller().closed() && caseView.erased().isEmpty();
  }

  /** Whether a draft waits for the reader, as its second person. */
  public boolean canConfirm(ReleaseView release) {
    ReleaseStatus status = release.status();
    return isOpenToChange(release)
        && status.stage() == ReleaseStatus.Stage.AWAITING_CONFIRMATION
        && release.isSearchCurrent()
        && status.assignee().equals(Optional.of(caseView.caller().user().person()));
  }

  /** Whether the reader may choose to keep a release public when its case is erased. */
  public boolean canKeep(ReleaseView release) {
    return caseView.caller().canManageCases() && !release.status().kept();
  }

  public Themes themes() {
    return caseView.frameworks().themes(today);
  }

  public Optional<ReleaseView> release(String review, String step) {
    return releases.stream()
        .filter(release -> release.status().key().equals(new ReviewStepKey(review, step)))
        .findFirst();
  }

  /** Returns the family's dates that are too close to a day of publication. */
  public List<SignificantDate> datesNear(LocalDate day) {
    return familyDates.stream()
        .filter(
            date -> Math.abs(ChronoUnit.DAYS.between(day, date.day())) <= SignificantDate.NEAR_DAYS)
        .toList();
  }

  PublicationView withReleases(List<ReleaseView> others) {
    return new PublicationView(caseView, today, publicPage, familyDates, others);
  }
}
