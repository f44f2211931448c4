package org.candour.web.reviews.publication;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.Step;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.CheckboxOptions;

/**
 * View model of the form that chooses an edition's content.
 *
 * @param answers the step's own answers, such as in full or in part
 * @param attachHref where to attach a file that is published in place of a document; may be empty
 */
public record PrepareReleasePage(
    CaseHeader head,
    String heading,
    String action,
    String back,
    List<Option> answers,
    List<Option> files,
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
    boolean acceptsAttachment = CorrectionGuide.files(view, release).alwaysRequired().isEmpty();
    return new PrepareReleasePage(
        CaseHeader.of(view, "/report"),
        correction ? "Prepare a corrected edition" : firstHeading,
        PublicationUrls.release(view, release),
        PublicationUrls.page(view, release),
        ((Step.Obligation) release.step().step()).answers(),
        release.offered().stream().map(file -> fileOption(release, file)).toList(),
        acceptsAttachment ? PublicationUrls.attach(view, release) : "",
        CorrectionGuide.of(view, release),
        CheckboxOptions.ofThemes(publication.themes(), release.status().themes()),
        forAgencies,
        release.rules().namesReviewer(),
        correction);
  }

  private static Option fileOption(ReleaseView release, ReleaseView.OfferedFile offered) {
    long sequence = offered.file().sequence();
    String version =
        offered.version().map(number -> offered.label() + ", version " + number + ": ").orElse("");
    String withdrawn = release.withdrawnFiles().contains(sequence) ? " (withdrawn)" : "";
    return new Option(Long.toString(sequence), version + offered.file().name() + withdrawn);
  }
}
