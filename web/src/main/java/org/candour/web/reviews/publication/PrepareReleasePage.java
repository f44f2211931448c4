package org.candour.web.reviews.publication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.form.Option;
import org.candour.domain.journal.PublishedFileKind;
import org.candour.domain.pathway.Step;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.CheckboxOptions;

/**
 * View model of the form that chooses an edition's content.
 *
 * @param answers the step's own answers, such as in full or in part
 * @param attached the files that the user labels, each with the name of its control
 * @param kinds what those files can be
 * @param attachHref where to attach a file that is published beside a document, or in its place
 */
public record PrepareReleasePage(
    CaseHeader head,
    String heading,
    String action,
    String back,
    List<Option> answers,
    List<Option> files,
    List<Option> attached,
    List<Option> kinds,
    String attachHref,
    List<CorrectionGuide> guide,
    CheckboxOptions themes,
    boolean forAgencies,
    boolean needsReviewer,
    boolean correction) {

  static PrepareReleasePage of(PublicationView publication, ReleaseView release) {
    CaseView view = publication.caseView();
    boolean correction = !release.status().editions().isEmpty();
    boolean forAgencies = release.rules().toEveryAgency();
    String firstHeading = forAgencies ? "Prepare the bulletin" : "Prepare the publication";
    boolean hasOriginal =
        CorrectionGuide.files(view, release).required(Optional.empty()).isPresent();
    return new PrepareReleasePage(
        CaseHeader.of(view, "/report"),
        correction ? "Prepare a corrected edition" : firstHeading,
        PublicationUrls.release(view, release),
        PublicationUrls.page(view, release),
        ((Step.Obligation) release.step().step()).answers(),
        release.offered().stream().map(file -> fileOption(release, file)).toList(),
        release.offered().stream()
            .filter(file -> file.isAttachedToStep() && !forAgencies)
            .map(
                file ->
                    new Option(
                        PrepareReleaseForm.kindControl(file.file().sequence()), file.file().name()))
            .toList(),
        kinds(hasOriginal),
        PublicationUrls.attach(view, release),
        CorrectionGuide.of(view, release),
        CheckboxOptions.ofThemes(publication.themes(), release.status().themes()),
        forAgencies,
        release.rules().namesReviewer(),
        correction);
  }

  private static List<Option> kinds(boolean hasOriginal) {
    List<Option> kinds = new ArrayList<>();
    kinds.add(new Option(PublishedFileKind.OTHER.code(), "Another document"));
    kinds.add(new Option(PublishedFileKind.SUMMARY.code(), "A summary"));
    kinds.add(new Option(PublishedFileKind.STATEMENT.code(), "A statement"));
    if (hasOriginal) {
      kinds.add(new Option(PublishedFileKind.COPY.code(), "A PDF copy of the signed-off version"));
    }
    return kinds;
  }

  private static Option fileOption(ReleaseView release, ReleaseView.OfferedFile offered) {
    long sequence = offered.file().sequence();
    String version =
        offered.version().map(number -> offered.label() + ", version " + number + ": ").orElse("");
    String withdrawn = release.withdrawnFiles().contains(sequence) ? " (withdrawn)" : "";
    return new Option(Long.toString(sequence), version + offered.file().name() + withdrawn);
  }
}
