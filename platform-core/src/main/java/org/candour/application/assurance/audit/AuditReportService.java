package org.candour.application.assurance.audit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.papers.LetterheadService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.reviews.reports.PaperDispatch;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.rule.Reason;

/** Drafts, edits and sends an audit's report. It is approved as a document of the audit. */
public record AuditReportService(CommandRunner runner, QueryRunner queries, CaseService cases) {
  private record Prepared(AuditReport report, Letterhead letterhead) {}

  public Optional<AuditReport> view(TenantUser user, String reference) {
    return queries.ofCase(user, reference, AuditReportService::report);
  }

  /** Returns the report for Word or PDF, marked as a draft until it is sent. */
  public Optional<GeneratedPaper> paper(TenantUser user, String reference) {
    return prepare(user, reference)
        .map(found -> found.report().toPaper(found.letterhead(), !found.report().isSent()));
  }

  /** Saving a section that a colleague has saved in the meantime gives {@link Outcome.Changed}. */
  public Outcome<AuditReport> save(
      TenantUser user,
      String reference,
      ReportCommand.SaveReportSection command,
      CommandOptions options) {
    return append(
        user,
        reference,
        command,
        options,
        report -> {
          report
              .section(command.section())
              .filter(section -> report.canEdit())
              .ifPresent(
                  section ->
                      SectionedDocument.requireRevision(
                          section.revision(), command.revision(), () -> report));
          ReportText before =
              report
                  .section(command.section())
                  .map(AuditReport.Section::content)
                  .orElse(ReportText.EMPTY);
          return new ReportEvent.ReportSectionSaved(
              command.review(),
              command.section(),
              command
                  .text()
                  .map(
                      text ->
                          before
                              .revised(text, command.markdown())
                              .toAnswers(ReportEvent.ReportSectionSaved.TEXT))
                  .orElse(Map.of()));
        });
  }

  /** Attaches the report as the next version of its document, and completes that step. */
  public Outcome<AuditReport> send(
      TenantUser user, String reference, AttachmentService attachments, CommandOptions options) {
    Optional<Prepared> prepared = prepare(user, reference);
    if (prepared.isEmpty()) {
      return new Outcome.NotFound<>("report");
    }
    AuditReport report = prepared.get().report();
    PaperDispatch dispatch =
        new PaperDispatch(
            report.toPaper(prepared.get().letterhead(), false),
            reference,
            new ReviewStepKey(report.view().review().review(), report.template().step().id()),
            report.template().document().id(),
            report.owner());
    List<Reason> refusal = report.obstacles();
    if (refusal.isEmpty()) {
      refusal = dispatch.attach(user, attachments, options);
    }
    if (refusal.isEmpty()) {
      refusal = freeze(user, reference, report);
    }
    if (refusal.isEmpty()) {
      refusal = dispatch.complete(user, cases, report.answers(), options);
    }
    return refusal.isEmpty()
        ? Outcome.of(view(user, reference), "report")
        : new Outcome.Refused<>(refusal);
  }

  /** Records that the file was printed from the record, so that an erasure reaches it. */
  private List<Reason> freeze(TenantUser user, String reference, AuditReport printed) {
    String review = printed.view().review().review();
    Outcome<AuditReport> outcome =
        append(
            user,
            reference,
            new ReportCommand.SubmitReport(review, Optional.empty()),
            CommandOptions.now(),
            report ->
                new ReportEvent.ReportFiguresFrozen(
                    review, Map.of(), Optional.of(AuditResults.LAYOUT)));
    return outcome instanceof Outcome.Done<AuditReport> done
            && !done.result().printed().equals(printed.printed())
        ? List.of(PaperDispatch.CHANGED)
        : PaperDispatch.refusal(outcome);
  }

  private Outcome<AuditReport> append(
      TenantUser user,
      String reference,
      ReportCommand command,
      CommandOptions options,
      Function<AuditReport, JournalEvent> event) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> {
          new CaseCommandHandler(context).append(opened, event.apply(require(context, opened)));
          return require(context, context.openCase(reference));
        },
        () -> view(user, reference));
  }

  private Optional<Prepared> prepare(TenantUser user, String reference) {
    return queries.ofCase(
        user,
        reference,
        (request, opened) ->
            report(request, opened)
                .map(
                    report -> {
                      request.logPaper(report.template().name(), opened.row().id());
                      return new Prepared(report, LetterheadService.printed(request));
                    }));
  }

  private static AuditReport require(CommandContext context, RequestContext.OpenedCase opened) {
    return report(context.request(), opened)
        .orElseThrow(() -> RollbackException.notFound("report"));
  }

  private static Optional<AuditReport> report(
      RequestContext request, RequestContext.OpenedCase opened) {
    return AuditView.of(request, opened)
        .flatMap(view -> AuditReportDrafter.draft(request, view, opened.journal().entries()));
  }
}
