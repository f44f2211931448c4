package org.candour.web.records.subjectaccess;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.records.subjectaccess.BundlePreview;
import org.candour.application.records.subjectaccess.InclusionReason;
import org.candour.application.records.subjectaccess.Selection;
import org.candour.domain.form.Option;
import org.candour.web.common.form.FormData;

/**
 * A summary of the bundle, with its two downloads.
 *
 * @param attachments the names of the files in the full bundle
 * @param unidentified the titles of the records in which the requester is not known
 */
public record DownloadPage(
    String action,
    List<FormData.HiddenField> carried,
    int records,
    List<String> attachments,
    List<String> redacted,
    List<String> unidentified,
    List<BundlePreview.LeftOut> leftOut) {
  public List<Option> reasons() {
    return Stream.of(InclusionReason.values())
        .map(reason -> new Option(reason.name(), "Include: " + reason.displayText()))
        .toList();
  }

  static DownloadPage of(String action, SubjectAccessForm form, BundlePreview preview) {
    Selection selection = form.selection();
    return new DownloadPage(
        action,
        form.carriedExcept(Set.of()),
        selection.records().size(),
        preview.files().stream()
            .filter(file -> file.available() && !selection.omittedFiles().contains(file.id()))
            .map(BundlePreview.FileLine::name)
            .toList(),
        form.namesToRedact(),
        preview.people().stream()
            .filter(people -> people.requester().isEmpty())
            .map(BundlePreview.People::title)
            .toList(),
        preview.leftOut());
  }
}
