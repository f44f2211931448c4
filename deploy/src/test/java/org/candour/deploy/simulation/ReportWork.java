package org.candour.deploy.simulation;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.reviews.reports.ReportQuestion;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportSending;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.tenancy.PersonId;

/** Writes and signs off the report that a review sends to an outside body. */
record ReportWork(Visit visit) {

  String prepare() {
    ReportView report = view();
    Optional<ReportSending> sending = ReportSending.of(report);
    if (sending.isPresent()) {
      visit.execute(
          EntryBasis.REPORT, sending.get().command(visit.answers(sending.get().questions(), "")));
      return "sent";
    }
    if (report.canCheck()) {
      report = report.checkOfAllText().map(this::execute).orElse(report);
    }
    List<ReportSection> sections =
        report.missingSections().isEmpty()
            ? report.sections().subList(0, 1)
            : report.missingSections();
    for (ReportSection section : sections) {
      report =
          execute(
              new ReportCommand.SaveReportSection(
                  visit.task().review(),
                  section.id(),
                  Optional.of(Answers.TEXT + " Revision " + section.revision()),
                  section.revision(),
                  section.questions().stream()
                      .collect(Collectors.toMap(ReportQuestion::id, question -> Answers.TEXT)),
                  false));
    }
    if (!report.decided()) {
      return "started";
    }
    Optional<PersonId> signer =
        report.signers().stream().min(Comparator.comparing(PersonId::value));
    if (report.canCheck()) {
      report.checkOfAllText().ifPresent(this::execute);
    }
    execute(new ReportCommand.SubmitReport(visit.task().review(), signer));
    return "sent to " + signer.map(PersonId::value).orElse("nobody");
  }

  String signOff() {
    ReportView report = view();
    if (report.outdated() && report.canSubmit()) {
      report =
          execute(
              new ReportCommand.SubmitReport(visit.task().review(), Optional.of(report.reader())));
    }
    long submission = report.submission().orElseThrow();
    if (visit.plot().setback()) {
      execute(new ReportCommand.ReturnReport(visit.task().review(), submission, Answers.TEXT));
      return "sent back";
    }
    report.checkOfAllText().ifPresent(this::execute);
    execute(new ReportCommand.SignOffReport(visit.task().review(), submission));
    return "signed";
  }

  private ReportView view() {
    return visit
        .casework()
        .reports()
        .view(visit.user(), visit.reference(), visit.task().review())
        .orElseThrow(() -> new Attempts.Refusal("The report's page is not found."));
  }

  private ReportView execute(ReportCommand command) {
    return Attempts.submit(
        options ->
            visit.casework().reports().execute(visit.user(), visit.reference(), command, options));
  }
}
