package org.candour.web.records.subjectaccess;

import java.util.List;
import java.util.Set;
import org.candour.application.records.subjectaccess.BundlePreview;
import org.candour.web.common.form.FormData;

/** The files to leave out and the names to redact. */
public record ChoicesPage(
    String action,
    List<FormData.HiddenField> carried,
    List<Checkbox> files,
    List<String> omissions,
    List<String> otherSubjects,
    List<Checkbox> names,
    List<Checkbox> professionals) {

  /** One checkbox; the hint may be empty. */
  public record Checkbox(String value, String label, String hint, boolean picked) {}

  static ChoicesPage of(String action, SubjectAccessForm form, BundlePreview preview) {
    FormData fields = form.fields();
    boolean reviewed = fields.is(SubjectAccessForm.REVIEWED, "yes");
    List<String> ticked = reviewed ? fields.all(SubjectAccessForm.REDACT) : preview.names();
    return new ChoicesPage(
        action,
        form.carriedExcept(
            Set.of(
                SubjectAccessForm.OMIT,
                SubjectAccessForm.REDACT,
                SubjectAccessForm.OTHER_NAMES,
                SubjectAccessForm.REVIEWED)),
        preview.files().stream().map(file -> checkbox(file, fields)).toList(),
        preview.omissions(),
        preview.otherSubjects(),
        checkboxes(preview.names(), ticked),
        checkboxes(preview.professionals(), ticked));
  }

  private static Checkbox checkbox(BundlePreview.FileLine file, FormData fields) {
    String warning =
        file.available() ? "" : ". It has not passed the virus check and cannot be included";
    return new Checkbox(
        file.id(),
        file.name(),
        file.belongsTo() + ", " + file.size() + warning,
        fields.all(SubjectAccessForm.OMIT).contains(file.id()));
  }

  private static List<Checkbox> checkboxes(List<String> names, List<String> ticked) {
    return names.stream().map(name -> new Checkbox(name, name, "", ticked.contains(name))).toList();
  }
}
