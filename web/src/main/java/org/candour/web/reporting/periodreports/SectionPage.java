package org.candour.web.reporting.periodreports;

import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * View model of the page on which one section is written or requested.
 *
 * @param theirText the text that a colleague saved in the meantime, if one did
 * @param authors who can be asked; empty if the user cannot ask
 */
public record SectionPage(
    String report,
    String address,
    PeriodReportPage.Section section,
    String text,
    long revision,
    List<String> theirText,
    List<Choice> authors,
    Question.Parts due,
    ErrorSummary errors) {

  /** A person who can be asked. */
  public record Choice(String value, String label, boolean picked) {}

  public static SectionPage of(
      PeriodReportView report,
      PeriodReportView.Section section,
      List<PeriodReportService.Author> authors,
      FormData form,
      boolean conflict,
      List<FieldError> errors) {
    boolean typed = form.is("do", "save");
    Optional<PersonId> author =
        form.person(SectionForm.AUTHOR)
            .or(() -> section.request().map(PeriodReportView.Request::author))
            .or(
                () ->
                    authors.stream()
                        .filter(PeriodReportService.Author::suggested)
                        .map(PeriodReportService.Author::person)
                        .findFirst());
    return new SectionPage(
        report.title(),
        PeriodReportPage.url(report) + Urls.of("sections", section.id()),
        PeriodReportPage.section(report, section),
        typed ? form.text(SectionForm.TEXT) : section.text(),
        typed && !conflict ? new SectionForm(section.id(), form).revision() : section.revision(),
        conflict ? List.of(section.text()) : List.of(),
        authors.stream()
            .map(
                each ->
                    new Choice(
                        each.person().value(),
                        each.name(),
                        author.equals(Optional.of(each.person()))))
            .toList(),
        Question.Parts.of(SectionForm.DUE, form),
        ErrorSummary.of(errors));
  }
}
