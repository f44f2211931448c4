package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.papers.DeclaredMeanings;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Markup;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.engine.reports.ReportStatus;

/** Maps a command on a report to events, given the report as it is before the command. */
record ReportEventMapper(ReportView report) {

  /** Returns no events for a save that changes nothing, so that it does not undo a sign-off. */
  List<JournalEvent> eventsFor(ReportCommand command) {
    if (command instanceof ReportCommand.SaveReportSection save) {
      return saveAndMove(save);
    }
    if (command instanceof ReportCommand.CheckReportText check) {
      return List.of(check(check));
    }
    if (command instanceof ReportCommand.SubmitReport submit) {
      return afterFixingEvents(submit(submit));
    }
    if (command instanceof ReportCommand.RedirectReport redirect) {
      requireSubmittable();
      return afterFixingEvents(
          new ReportEvent.ReportRedirected(
              command.review(),
              redirect.signer(),
              ReportLayout.CURRENT,
              Map.of(
                  ReportEvent.ReportRedirected.REASON,
                  new Value.Text(ReportText.normalise(redirect.reason()))),
              meanings()));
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

  /**
   * Saves which events of a long chronology are printed, if no one has. A later erasure could
   * otherwise leave it short enough to be printed whole.
   */
  private List<JournalEvent> afterFixingEvents(JournalEvent submission) {
    List<JournalEvent> events = new ArrayList<>();
    for (ReportSection section : report.sections()) {
      section
          .boxes()
          .find(ReportBoxIds.EVENTS)
          .filter(box -> !report.status().answers().containsKey(box.id()))
          .ifPresent(box -> events.addAll(save(unchanged(section, Map.of(box.id(), box.text())))));
    }
    events.add(submission);
    return events;
  }

  /** Saves a section, and any other from which its new recommendations came. */
  private List<JournalEvent> saveAndMove(ReportCommand.SaveReportSection command) {
    Optional<ReportSection> open =
        report.section(command.section()).filter(found -> report.canEdit());
    MovedRecommendations moved =
        new MovedRecommendations(
            command.recommendations().orElse(List.of()).stream()
                .map(ReportText::normalise)
                .filter(item -> open.isPresent() && !open.get().recommendations().contains(item))
                .toList());
    List<JournalEvent> events =
        new ArrayList<>(save(open.map(section -> moved.from(section, command)).orElse(command)));
    for (ReportSection other : report.sections()) {
      if (!moved.items().isEmpty() && !other.id().equals(command.section())) {
        events.addAll(save(moved.from(other, unchanged(other, Map.of()))));
      }
    }
    // The chair's own amendment leaves the report with the chair.
    if (!events.isEmpty() && report.staysWithEditor()) {
      events.add(submission(report.reader()));
    }
    return events;
  }

  private ReportCommand.SaveReportSection unchanged(
      ReportSection section, Map<String, String> answers) {
    return new ReportCommand.SaveReportSection(
        report.review().review(),
        section.id(),
        Optional.of(section.content().asMarkdown()),
        section.revision(),
        answers,
        true,
        Optional.empty());
  }

  private List<JournalEvent> save(ReportCommand.SaveReportSection command) {

    Optional<ReportSection> section =
        report.section(command.section()).filter(found -> report.canEdit());
    boolean byAgency = command.answers().keySet().stream().anyMatch(ReportBoxIds::isAgency);
    ReportText before =
        section
            .map(found -> byAgency ? found.boxes().text() : found.content())
            .orElse(ReportText.EMPTY);
    Optional<ReportText> text =
        command.text().map(typed -> before.revised(typed, command.markdown()));
    Map<String, Value> answers = changedAnswers(command, section);
    boolean replaced = report.status().answersReplaceCopies(command.section());
    boolean replaces =
        text.isPresent()
            ? replaced
            : command.markdown()
                && !command.answers().keySet().stream().allMatch(ReportBoxIds::isBox);
    if (section.isPresent()) {
      ReportSection current = section.get();
      boolean sameText = text.map(before::equals).orElse(current.edit().isEmpty());
      if (sameText && answers.isEmpty() && replaces == replaced) {
        return List.of();
      }
      SectionedDocument.requireRevision(current.revision(), command.revision(), () -> report);
      boolean keepsBoxes = byAgency || (sameText && report.status().hasAgencyBoxes(current.id()));
      if (sameText) {
        // Answering a question does not stop drafted text from following the record.
        text = current.edit().map(edit -> keepsBoxes ? current.boxes().text() : before);
      }
      if (keepsBoxes) {
        putAgencyBoxes(current, command, text.isPresent(), answers);
      }
    }
    if (replaces && text.isEmpty()) {
      answers.put(Markup.FORMAT, Markup.MARKDOWN);
    }
    text.ifPresent(
        written ->
            answers.putAll(
                written.isEmpty()
                    ? Map.of(ReportEvent.ReportSectionSaved.TEXT, new Value.Nil())
                    : written.toAnswers(ReportEvent.ReportSectionSaved.TEXT)));
    return List.of(
        new ReportEvent.ReportSectionSaved(command.review(), command.section(), answers));
  }

  /**
   * Stores every agency's box that differs from its return. Beside saved text it stores them all,
   * which tells that text from one that was written in their place.
   */
  private static void putAgencyBoxes(
      ReportSection section,
      ReportCommand.SaveReportSection command,
      boolean all,
      Map<String, Value> answers) {
    for (ReportBox box : section.boxes().others()) {
      if (ReportBoxIds.isAgency(box.id())) {
        String key = ReportEvent.ReportSectionSaved.ANSWER + box.id();
        String text = ReportText.normalise(command.answers().getOrDefault(box.id(), box.text()));
        answers.remove(key);
        if (all || !box.isCopy(text)) {
          answers.put(key, value(text));
        }
      }
    }
  }

  private Map<String, Value> changedAnswers(
      ReportCommand.SaveReportSection command, Optional<ReportSection> section) {
    Map<String, String> before = new HashMap<>();
    section.ifPresent(
        found -> {
          found.questions().forEach(question -> before.put(question.id(), question.answer()));
          found.boxes().others().forEach(box -> before.put(box.id(), box.text()));
        });
    Map<String, Value> changed = new HashMap<>();
    command
        .answers()
        .forEach(
            (question, typed) -> {
              String answer = ReportText.normalise(typed);
              boolean firstChoice =
                  question.equals(ReportBoxIds.EVENTS)
                      && !report.status().answers().containsKey(question);
              if (firstChoice || !answer.equals(before.getOrDefault(question, ""))) {
                changed.put(ReportEvent.ReportSectionSaved.ANSWER + question, value(answer));
              }
            });
    command
        .recommendations()
        .map(
            typed ->
                typed.stream().map(ReportText::normalise).filter(item -> !item.isEmpty()).toList())
        .filter(
            items -> !items.equals(section.map(ReportSection::recommendations).orElse(List.of())))
        .ifPresent(items -> putRecommendations(command, changed));
    return changed;
  }

  private static void putRecommendations(
      ReportCommand.SaveReportSection command, Map<String, Value> answers) {
    String key = ReportEvent.ReportSectionSaved.RECOMMENDATION;
    answers.put(key + 1, new Value.Nil());
    List<String> typed = command.recommendations().orElseThrow();
    int number = 0;
    for (int index = 0; index < typed.size(); index++) {
      String item = ReportText.normalise(typed.get(index));
      if (!item.isEmpty()) {
        number++;
        answers.put(key + number, value(item));
        Integer box = command.earlierBoxes().get(index + 1);
        if (box != null) {
          answers.put(ReportEvent.ReportSectionSaved.EARLIER_BOX + number, new Value.Whole(box));
        }
      }
    }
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
        report.review().review(), chair, Optional.of(ReportLayout.CURRENT), meanings());
  }

  private Optional<Integer> meanings() {
    return Optional.of(DeclaredMeanings.current(report.caseView().frameworks()).version());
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
