package org.candour.engine.reports;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * The progress of a report on a period, read from its matter's journal.
 *
 * @param edits the latest saved entry of each section, by section id
 * @param sent whether it has been sent for approval, and not sent back
 * @param frozen the entry that fixed its figures when it was sent
 */
public record PeriodReportStatus(
    ReviewStatus matter,
    PeriodReportTemplate template,
    ReportPeriod period,
    Map<String, JournalEntry> edits,
    SectionRequests requests,
    boolean sent,
    Optional<JournalEntry> frozen) {

  public PeriodReportStatus {
    edits = Map.copyOf(edits);
  }

  /** Empty unless the journal is that of such a report, and was not opened by mistake. */
  public static Optional<PeriodReportStatus> of(Assessment assessment, List<JournalEntry> journal) {
    return assessment
        .matter()
        .filter(matter -> assessment.mistake().isEmpty())
        .flatMap(
            matter ->
                PeriodReportTemplate.of(matter.type())
                    .map(template -> of(matter, template, journal)));
  }

  private static PeriodReportStatus of(
      ReviewStatus matter, PeriodReportTemplate template, List<JournalEntry> journal) {
    ReportPeriod period =
        new MatterAnswers(journal, Instant.MAX)
            .latest(PeriodReportTemplate.PERIOD_DATE)
            .flatMap(Value::knownDay)
            .map(day -> template.periodContaining(day.first()))
            .orElseGet(() -> template.periodContaining(matter.opened().day()).previous());
    Optional<Long> sentAt =
        template
            .draftingStep(matter.type())
            .flatMap(step -> matter.step(step.id()))
            .filter(step -> step.state() == StepStatus.State.MET)
            .flatMap(StepStatus::sequence);
    return new PeriodReportStatus(
        matter,
        template,
        period,
        ReportStatus.of(matter.review(), journal).edits(),
        SectionRequests.in(journal),
        sentAt.isPresent(),
        sentAt.flatMap(
            sequence ->
                journal.stream()
                    .filter(entry -> entry.sequence() > sequence)
                    .filter(entry -> entry.event() instanceof ReportEvent.ReportFiguresFrozen)
                    .findFirst()));
  }

  /** Returns a section's text, which is empty if there is none or it was erased. */
  public String text(String section) {
    return Optional.ofNullable(edits.get(section))
        .map(entry -> entry.event().answers().get(ReportEvent.ReportSectionSaved.TEXT))
        .flatMap(Value::asText)
        .orElse("");
  }

  /** Returns the sequence number of a section's latest edit, or 0 if it has none. */
  public long revision(String section) {
    return Optional.ofNullable(edits.get(section)).map(JournalEntry::sequence).orElse(0L);
  }

  /** Returns the request for a section, until text is saved or the report is sent. */
  public Optional<ReportEvent.ReportSectionRequested> outstanding(String section) {
    JournalEntry request = requests.entries().get(section);
    boolean answered =
        request == null || (revision(section) > request.sequence() && !text(section).isEmpty());
    return sent || answered ? Optional.empty() : requests.of(section);
  }
}
