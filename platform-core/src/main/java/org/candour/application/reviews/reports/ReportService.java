package org.candour.application.reviews.reports;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.papers.LetterheadService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.sections.PrintGaps;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reviews.documents.CommentEventMapper;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;

/** Commands and queries on the report that a review sends to an outside body. */
public record ReportService(CommandRunner runner, QueryRunner queries) {

  /** Returns a report and logs the access. Empty if there is none that the user may read. */
  public Optional<ReportView> view(TenantUser user, String reference, String review) {
    return read(user, reference, review, (request, report) -> report);
  }

  /**
   * Returns a report as {@link #view} does. If the user is about to edit it, its saved text has the
   * restricted words that they may read.
   */
  public Optional<ReportView> viewToEdit(
      TenantUser user, String reference, String review, Predicate<ReportView> opensEditor) {
    return read(
        user,
        reference,
        review,
        (request, report) -> opensEditor.test(report) ? editable(request, report) : report);
  }

  private static ReportView editable(RequestContext request, ReportView report) {
    return report.canEdit() && report.withholdsWords()
        ? request
            .open(report.caseView().reference())
            .flatMap(
                opened -> new ReportViewBuilder(request, opened, true).of(report.review().review()))
            .orElse(report)
        : report;
  }

  /** Returns no events for a save that changes nothing, whichever way its text was shown. */
  private static List<JournalEvent> eventsFor(
      RequestContext request, ReportView before, ReportCommand command) {
    List<JournalEvent> events = new ReportEventMapper(before).eventsFor(command);
    return command instanceof ReportCommand.SaveReportSection && !events.isEmpty()
        ? new ReportEventMapper(editable(request, before)).eventsFor(command)
        : events;
  }

  /** Returns a report for printing, marked as a draft unless it is signed off. */
  public Optional<GeneratedPaper> paper(TenantUser user, String reference, String review) {
    return read(
        user,
        reference,
        review,
        (request, report) -> ReportPaper.of(report, LetterheadService.printed(request)));
  }

  /**
   * Returns a version for printing as it was signed off, less anything that has since been erased
   * or restricted. Empty if there is no such version.
   *
   * @param version the number of a {@link SignedVersion}
   */
  public Optional<GeneratedPaper> signedPaper(
      TenantUser user, String reference, String review, int version) {
    return read(
        user,
        reference,
        review,
        Optional.of(version),
        (request, report) ->
            ReportPaper.ofVersion(report, version, LetterheadService.printed(request)));
  }

  /**
   * Returns {@link ReportView#coveredQuestions()}. It shows none of the report's content, so it is
   * not logged as reading the report.
   */
  public List<String> coveredQuestions(TenantUser user, String reference, String review) {
    return queries
        .<List<String>>ofCase(
            user,
            ReadKind.PAPER,
            reference,
            (request, opened) ->
                new ReportViewBuilder(request, opened).of(review).map(ReportView::coveredQuestions),
            (request, row, shown) -> {})
        .orElse(List.of());
  }

  private <T> Optional<T> read(
      TenantUser user,
      String reference,
      String review,
      BiFunction<RequestContext, ReportView, T> result) {
    return read(user, reference, review, Optional.empty(), result);
  }

  private <T> Optional<T> read(
      TenantUser user,
      String reference,
      String review,
      Optional<Integer> version,
      BiFunction<RequestContext, ReportView, T> result) {
    return queries
        .<Map.Entry<String, T>>ofCase(
            user,
            ReadKind.PAPER,
            reference,
            (request, opened) ->
                new ReportViewBuilder(request, opened)
                    .of(review, version)
                    .map(
                        report ->
                            Map.entry(report.template().name(), result.apply(request, report))),
            (request, row, shown) -> request.logPaper(shown.getKey(), row.id()))
        .map(Map.Entry::getValue);
  }

  /**
   * Executes a command. Saving a section that a colleague has saved in the meantime gives {@link
   * Outcome.Changed} with their text.
   */
  public Outcome<ReportView> execute(
      TenantUser user, String reference, ReportCommand command, CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> {
          ReportView before = require(context.request(), opened, command.review());
          List<JournalEvent> events =
              new ArrayList<>(eventsFor(context.request(), before, command));
          if (command instanceof ReportCommand.SignOffReport && before.canSignOff()) {
            events.addAll(new ReportAdoption(context, opened, before).events());
          }
          boolean sends =
              command instanceof ReportCommand.SubmitReport
                  || command instanceof ReportCommand.RedirectReport;
          CaseCommandHandler cases = new CaseCommandHandler(context);
          ReportView after =
              require(
                  context.request(),
                  sends && !before.outdated()
                      ? cases.appendOnce(opened, events)
                      : cases.appendAndReload(opened, events),
                  command.review());
          if (sends || command instanceof ReportCommand.SignOffReport) {
            requirePrintable(after);
          }
          return after;
        },
        () -> view(user, reference, command.review()));
  }

  /**
   * Returns the comments with a copy that was sent, and logs the access. Empty if the user may not
   * read the report, or there is no such version.
   *
   * @param version empty for the latest, if any
   */
  public Optional<ReportCommentsView> comments(
      TenantUser user, String reference, String review, Optional<Integer> version) {
    return read(
            user,
            reference,
            review,
            (request, report) ->
                new ReportViewBuilder(request, request.open(reference).orElseThrow())
                    .comments(report, version))
        .filter(view -> version.isEmpty() || view.copy().isPresent());
  }

  /** Creates the command that sends the report for comment. The service numbers the copy. */
  public static CommentCommand circulation(String review, LocalDate closes, String message) {
    return new CommentCommand.CirculateDraft(
        review, CommentEvent.REPORT, 0, List.of(), closes, message);
  }

  /** Sends the report for comment, comments on it or answers a comment. */
  public Outcome<ReportCommentsView> comment(
      TenantUser user, String reference, CommentCommand command, CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> {
          ReportView before = require(context.request(), opened, command.review());
          CommentCommand numbered =
              command instanceof CommentCommand.CirculateDraft send
                  ? new CommentCommand.CirculateDraft(
                      send.review(),
                      send.document(),
                      before.comments().nextVersion(),
                      List.of(),
                      send.closes(),
                      send.message())
                  : command;
          RequestContext.OpenedCase after =
              new CaseCommandHandler(context)
                  .appendAndReload(
                      opened,
                      new CommentEventMapper(context.caller(), version -> Optional.empty())
                          .eventsFor(numbered));
          context.request().logPaper(before.template().name(), after.row().id());
          return new ReportViewBuilder(context.request(), after)
              .comments(require(context.request(), after, command.review()), Optional.empty());
        },
        () -> comments(user, reference, command.review(), Optional.empty()));
  }

  private static void requirePrintable(ReportView report) {
    List<Reason> reasons =
        report.sections().stream()
            .flatMap(
                section ->
                    PrintGaps.refusal(section.id(), section.template().name(), section.printGaps())
                        .stream())
            .toList();
    RollbackException.refuseIfAny(reasons);
  }

  private static ReportView require(
      RequestContext request, RequestContext.OpenedCase opened, String review) {
    return new ReportViewBuilder(request, opened)
        .of(review)
        .orElseThrow(() -> RollbackException.notFound("report"));
  }
}
