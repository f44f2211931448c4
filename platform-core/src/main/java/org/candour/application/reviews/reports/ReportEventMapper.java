package org.candour.application.reviews.reports;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.reports.ReportStatus;

/** Maps a command on a report to events, given the report as it is before the command. */
record ReportEventMapper(ReportView report) {

  /** Returns no events for a save that changes nothing, so that it does not undo a sign-off. */
  List<JournalEvent> eventsFor(ReportCommand command) {
    if (command instanceof ReportCommand.SaveReportSection save) {
      return save(save);
    }
    if (command instanceof ReportCommand.SubmitReport submit) {
      return List.of(submit(submit));
    }
    if (command instanceof ReportCommand.SignOffReport signOff) {
      requireComplete();
      return List.of(new ReportEvent.ReportSignedOff(command.review(), signOff.submission()));
    }
    ReportCommand.ReturnReport changes = (ReportCommand.ReturnReport) command;
    return List.of(
        new ReportEvent.ReportReturned(
            command.review(),
            changes.submission(),
            Map.of(
                ReportEvent.ReportReturned.REASON,
                new Value.Text(ReportText.normalise(changes.reason())))));
  }

  private List<JournalEvent> save(ReportCommand.SaveReportSection command) {
    Optional<String> text = command.text().map(ReportText::normalise);
    Optional<ReportSection> section =
        report.section(command.section()).filter(found -> report.canEdit());
    if (section.isPresent()) {
      if (text.map(section.get().text()::equals).orElse(section.get().edit().isEmpty())) {
        return List.of();
      }
      if (section.get().revision() != command.revision()) {
        throw new RollbackException(new Outcome.Changed<>(report));
      }
    }
    Map<String, Value> answers =
        text.map(
                saved ->
                    Map.<String, Value>of(
                        ReportEvent.ReportSectionSaved.TEXT,
                        saved.isEmpty() ? new Value.Nil() : new Value.Text(saved)))
            .orElse(Map.of());
    JournalEvent saved =
        new ReportEvent.ReportSectionSaved(command.review(), command.section(), answers);
    // The chair's own amendment leaves the report with the chair.
    return report.canSignOff() && report.decided() && report.signers().contains(report.reader())
        ? List.of(saved, new ReportEvent.ReportSubmitted(command.review(), report.reader()))
        : List.of(saved);
  }

  private JournalEvent submit(ReportCommand.SubmitReport command) {
    if (!report.decided()) {
      throw refusal(
          List.of(
              Reason.integrity(
                  "review", "Record the decision before you send the report for sign-off.")));
    }
    requireComplete();
    if (report.state() == ReportStatus.State.SIGNED_OFF && !report.outdated()) {
      throw refusal(
          List.of(Reason.integrity("review", "This report has already been signed off.")));
    }
    PersonId chair =
        command
            .chair()
            .or(
                () ->
                    report.signers().size() == 1
                        ? Optional.of(report.signers().get(0))
                        : Optional.empty())
            .orElseThrow(
                () ->
                    refusal(
                        List.of(Reason.input("chair", "Select who will sign off the report."))));
    return new ReportEvent.ReportSubmitted(command.review(), chair);
  }

  private void requireComplete() {
    List<Reason> missing =
        report.missingSections().stream()
            .map(
                section ->
                    Reason.input(
                        section.id(), "Write the section “" + section.template().name() + "”."))
            .toList();
    if (!missing.isEmpty()) {
      throw refusal(missing);
    }
  }

  private static RollbackException refusal(List<Reason> reasons) {
    return RollbackException.refused(reasons);
  }
}
