package org.candour.web.reporting.periodreports;

import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.domain.form.Option;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.Urls;

/**
 * View model of the page on which one section is written or requested.
 *
 * @param conflict whether a colleague saved the section while the user was editing it
 * @param authors who can be asked; empty if the user cannot ask
 * @param defaultAuthor the id of whoever has been asked, or usually writes it; may be empty
 */
public record SectionPage(
    String report,
    String address,
    PeriodReportPage.Section section,
    String savedText,
    long savedRevision,
    boolean conflict,
    List<Option> authors,
    String defaultAuthor) {

  public static SectionPage of(
      PeriodReportView report,
      PeriodReportView.Section section,
      List<PeriodReportService.Author> authors,
      boolean conflict) {
    Optional<PersonId> requested = section.request().map(PeriodReportView.Request::author);
    Optional<PersonId> suggested =
        authors.stream()
            .filter(PeriodReportService.Author::suggested)
            .map(PeriodReportService.Author::person)
            .findFirst();
    return new SectionPage(
        report.title(),
        PeriodReportPage.url(report) + Urls.of("sections", section.id()),
        PeriodReportPage.section(report, section),
        section.text(),
        section.revision(),
        conflict,
        authors.stream().map(author -> new Option(author.person().value(), author.name())).toList(),
        requested.or(() -> suggested).map(PersonId::value).orElse(""));
  }
}
