package org.candour.engine.text;

import java.util.Optional;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;

/** Describes the edits to a review's report and its sign-off. */
record ReportEntryFormatter(CaseNames names) {

  EntryText text(ReportEvent event) {
    Optional<ReportTemplate> template =
        names.review(event.review()).flatMap(review -> review.type().report());
    String report = template.map(ReportTemplate::name).orElse("Report");
    if (event instanceof ReportEvent.ReportSectionSaved saved) {
      return EntryText.of(report + " edited: " + section(event, saved.section()));
    }
    if (event instanceof ReportEvent.ReportSectionRequested request) {
      return EntryText.of(
          names.person(request.author())
              + " asked to write “"
              + section(event, request.section())
              + "” by "
              + LondonTime.format(request.due()));
    }
    if (event instanceof ReportEvent.ReportTextChecked checked) {
      return EntryText.of(
          report
              + " checked: "
              + String.join(
                  "; ", checked.sections().stream().map(id -> section(event, id)).toList()));
    }
    if (event instanceof ReportEvent.ReportFiguresFrozen) {
      return EntryText.of("Figures frozen for approval");
    }
    if (event instanceof ReportEvent.ReportSubmitted submitted) {
      return EntryText.of(report + " sent to " + names.person(submitted.chair()) + " for sign-off");
    }
    if (event instanceof ReportEvent.ReportRedirected redirected) {
      return EntryText.of(
          report + " redirected to " + names.person(redirected.signer()) + " for sign-off");
    }
    return EntryText.of(
        report
            + (event instanceof ReportEvent.ReportSignedOff
                ? " signed off"
                : " returned for changes"));
  }

  private String section(ReportEvent event, String id) {
    Optional<ReviewType> type = names.review(event.review()).map(ReviewStatus::type);
    return type.flatMap(ReviewType::report)
        .flatMap(report -> report.section(id))
        .map(ReportTemplate.Section::name)
        .or(
            () ->
                type.flatMap(PeriodReportTemplate::of)
                    .flatMap(report -> report.section(id))
                    .map(PeriodReportTemplate.Section::name))
        .or(
            () ->
                type.flatMap(AuditReportTemplate::of)
                    .flatMap(report -> report.section(id))
                    .map(AuditReportTemplate.Section::name))
        .orElseGet(() -> Sentence.ofId(id));
  }
}
