package org.candour.application.reviews.reports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionedDocument;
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
    if (command instanceof ReportCommand.CheckReportText check) {
      return List.of(check(check));
    }
    if (command instanceof ReportCommand.SubmitReport submit) {
      return List.of(submit(submit));
    }
    if (command instanceof ReportCommand.RedirectReport redirect) {
      requireSubmittable();
      return List.of(
          new ReportEvent.ReportRedirected(
              command.review(),
              redirect.signer(),
              ReportLayout.CURRENT,
              Map.of(
                  ReportEvent.ReportRedirected.REASON,
                  new Value.Text(ReportText.normalise(redirect.reason())))));
    }
    if (command instanceof ReportCommand.SignOffReport signOff) {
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
    Map<String, Value> answers = changedAnswers(command, section);
    if (section.isPresent()) {
      ReportSection current = section.get();
      boolean sameText = text.map(current.text()::equals).orElse(current.edit().isEmpty());
      if (sameText && answers.isEmpty()) {
        return List.of();
      }
      SectionedDocument.requireRevision(current.revision(), command.revision(), () -> report);
      if (sameText) {
        // Answering a question does not stop drafted text from following the record.
        text = current.edit().map(edit -> current.text());
      }
    }
    text.ifPresent(written -> answers.put(ReportEvent.ReportSectionSaved.TEXT, value(written)));
    JournalEvent saved =
        new ReportEvent.ReportSectionSaved(command.review(), command.section(), answers);
    // The chair's own amendment leaves the report with the chair.
    return report.staysWithEditor() ? List.of(saved, submission(report.reader())) : List.of(saved);
  }

  private static Map<String, Value> changedAnswers(
      ReportCommand.SaveReportSection command, Optional<ReportSection> section) {
    Map<String, String> before =
        section.stream()
            .flatMap(found -> found.questions().stream())
            .collect(Collectors.toMap(ReportQuestion::id, ReportQuestion::answer));
    Map<String, Value> changed = new HashMap<>();
    command
        .answers()
        .forEach(
            (question, typed) -> {
              String answer = ReportText.normalise(typed);
              if (!answer.equals(before.getOrDefault(question, ""))) {
                changed.put(ReportEvent.ReportSectionSaved.ANSWER + question, value(answer));
              }
            });
    return changed;
  }

  private static Value value(String text) {
    return text.isEmpty() ? new Value.Nil() : new Value.Text(text);
  }

  private JournalEvent check(ReportCommand.CheckReportText command) {
    if (report.canEdit() && !report.canCheck()) {
      throw RollbackException.refused(
          Reason.integrity(
                  "submission",
                  "The case record has changed since the report was sent for sign-off.")
              .withRemedy(
                  "Send it for sign-off again to include the changes, then check its text."));
    }
    return new ReportEvent.ReportTextChecked(
        command.review(), command.sections().stream().distinct().toList(), command.recordVersion());
  }

  private JournalEvent submit(ReportCommand.SubmitReport command) {
    requireSubmittable();
    if (command.chair().isEmpty() && report.signers().size() != 1) {
      throw RollbackException.refused(
          Reason.input("chair", "Select who will sign off the report."));
    }
    return submission(command.chair().orElseGet(() -> report.signers().get(0)));
  }

  private JournalEvent submission(PersonId chair) {
    return new ReportEvent.ReportSubmitted(
        report.review().review(), chair, Optional.of(ReportLayout.CURRENT));
  }

  private void requireSubmittable() {
    if (!report.decided()) {
      throw RollbackException.refused(
          Reason.integrity(
              "review", "Record the decision before you send the report for sign-off."));
    }
    if (report.state() == ReportStatus.State.SIGNED_OFF && !report.outdated()) {
      throw RollbackException.refused(
          Reason.integrity("review", "This report has already been signed off."));
    }
  }
}
