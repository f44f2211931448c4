package org.candour.web.records.subjectaccess;

import java.util.List;
import java.util.Set;
import org.candour.application.records.subjectaccess.BundlePreview;
import org.candour.application.records.subjectaccess.Selection;
import org.candour.web.common.form.FormData;

/**
 * A summary of the bundle, with its two downloads.
 *
 * @param attachments the names of the files in the full bundle
 */
public record DownloadPage(
    String action,
    List<FormData.HiddenField> carried,
    int records,
    List<String> attachments,
    List<String> redacted) {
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
        form.namesToRedact());
  }
}
