package org.candour.web.records.subjectaccess;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.records.subjectaccess.BundlePreview;
import org.candour.application.records.subjectaccess.Selection;
import org.candour.web.common.form.FormData;

/** Who the requester is, the files to leave out and the names to redact. */
public record ChoicesPage(
    String action,
    List<FormData.HiddenField> carried,
    List<Checkbox> files,
    List<String> omissions,
    List<String> otherSubjects,
    List<Checkbox> names,
    List<Checkbox> professionals,
    List<RequesterQuestion> requesters) {

  /** Asks which of a record's people made the request. */
  public record RequesterQuestion(String field, String title, List<Checkbox> choices) {}

  /** One checkbox; the hint may be empty. */
  public record Checkbox(String value, String label, String hint, boolean picked) {}

  static ChoicesPage of(String action, SubjectAccessForm form, BundlePreview preview) {
    FormData fields = form.fields();
    boolean reviewed = fields.is(SubjectAccessForm.REVIEWED, "yes");
    List<String> ticked = reviewed ? fields.all(SubjectAccessForm.REDACT) : preview.names();
    List<RequesterQuestion> requesters =
        preview.people().stream().map(ChoicesPage::question).toList();
    Set<String> shown =
        new HashSet<>(
            Set.of(
                SubjectAccessForm.OMIT,
                SubjectAccessForm.REDACT,
                SubjectAccessForm.OTHER_NAMES,
                SubjectAccessForm.REVIEWED));
    requesters.forEach(question -> shown.add(question.field()));
    return new ChoicesPage(
        action,
        form.carriedExcept(shown),
        preview.files().stream().map(file -> checkbox(file, fields)).toList(),
        preview.omissions(),
        preview.otherSubjects(),
        checkboxes(preview.names(), ticked),
        checkboxes(preview.professionals(), ticked),
        requesters);
  }

  private static RequesterQuestion question(BundlePreview.People people) {
    return new RequesterQuestion(
        SubjectAccessForm.REQUESTER + people.record(),
        people.title(),
        Stream.concat(
                people.candidates().stream(),
                Stream.of(
                    new BundlePreview.Person(Selection.NOBODY, "None of these, or not known")))
            .map(
                person ->
                    new Checkbox(
                        person.id(),
                        person.description(),
                        "",
                        people.requester().equals(Optional.of(person.id()))))
            .toList());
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
