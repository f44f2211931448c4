package org.candour.application.records.audittrail;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.ExportEntrySelector;
import org.candour.domain.body.Actor;
import org.candour.domain.body.Attendee;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.text.CaseEntryFormatter;
import org.candour.engine.text.FormattedAnswer;
import org.candour.engine.text.FormattedEntry;
import org.jspecify.annotations.Nullable;

/**
 * Generates the human-readable summary of an export. It uses only the exported entries, and
 * identifies people by post or seat, as the audit trail does.
 */
public record ExportSummary(
    CaseView view,
    List<JournalEntry> shown,
    Optional<JournalEntry> decision,
    Facts known,
    Instant now) {

  public String text() {
    List<String> lines = new ArrayList<>();
    lines.add(
        decision.isPresent()
            ? "Proof of a decision in case " + view.reference()
            : "Case " + view.reference());
    lines.add("Created on " + LondonTime.format(now) + " for an authorised user.");
    lines.add("");
    decision.ifPresentOrElse(d -> new DecisionSection(d, lines).write(), () -> history(lines));
    return String.join("\n", lines) + "\n";
  }

  private void history(List<String> lines) {
    lines.add("Entries, in the order they were recorded");
    for (JournalEntry entry : shown) {
      FormattedEntry formattedEntry = formatter().of(entry);
      lines.add("");
      lines.add(
          entry.sequence()
              + ". "
              + formattedEntry.title()
              + ", "
              + formattedEntry.when()
              + ", recorded "
              + LondonTime.format(entry.metadata().recorded())
              + " by "
              + entry.metadata().by().capacity()
              + (entry.effective() ? "" : " (not valid)"));
      formattedEntry.sentences().forEach(message -> lines.add("   " + message));
      answers(formattedEntry, lines);
      marks(entry, lines);
    }
  }

  private CaseEntryFormatter formatter() {
    return new CaseEntryFormatter(
        view.framework(), view.assessment(), view.frameworks(), shown, this::capacity);
  }

  /** Returns the capacity in which the person recorded an exported entry. */
  private String capacity(PersonId person) {
    return shown.stream()
        .map(entry -> entry.metadata().by())
        .filter(by -> by.person().equals(person) && !by.capacity().isEmpty())
        .map(Actor::capacity)
        .findFirst()
        .orElse("A user");
  }

  private void answers(FormattedEntry formattedEntry, List<String> lines) {
    formattedEntry
        .answers()
        .forEach(
            formattedAnswer ->
                lines.add("   " + formattedAnswer.label() + ": " + formattedAnswer.answer()));
    if (formattedEntry.answers().stream().anyMatch(FormattedAnswer::chronology)) {
      formatter().fields(formattedEntry.entry()).stream()
          .filter(field -> field.kind() == FieldKind.CHRONOLOGY)
          .forEach(
              field ->
                  chronology(
                      field, formattedEntry.entry().event().answers().get(field.id()), lines));
    }
  }

  private void chronology(Field field, @Nullable Value value, List<String> lines) {
    if (value != null && view.seenSubjects().worded(field, value) instanceof Value.Rows rows) {
      rows.rows().forEach(row -> lines.add("      " + field.displayText(row)));
    }
  }

  private void marks(JournalEntry entry, List<String> lines) {
    for (EntryFlag flag : formatter().flags(entry)) {
      lines.add(
          "   "
              + FormattedEntry.flagLabel(flag.kind())
              + flag.rule().map(r -> ", rule " + r).orElse("")
              + ": "
              + flag.says());
    }
  }

  /**
   * Describes one decision: the known facts, the rules evaluated, the attendance and the outcome.
   */
  private final class DecisionSection {
    private final JournalEntry entry;
    private final List<String> lines;
    private final CaseEntryFormatter formatter = formatter();

    DecisionSection(JournalEntry entry, List<String> lines) {
      this.entry = entry;
      this.lines = lines;
    }

    void write() {
      String review = ExportEntrySelector.review(entry.event());
      String step = ExportEntrySelector.step(entry.event());
      String option =
          entry.event() instanceof DecisionMade made
              ? made.option()
              : ((DecisionEvent.DisagreementSettled) entry.event()).option();
      lines.add("Step: " + formatter.step(review, step));
      lines.add("Decided: " + formatter.choice(review, step, option));
      lines.add("Happened: " + entry.metadata().happened().displayText());
      lines.add(
          "Recorded: "
              + LondonTime.format(entry.metadata().recorded())
              + " by "
              + entry.metadata().by().capacity()
              + ", as entry "
              + entry.sequence());
      lines.add("Status: " + (entry.effective() ? "valid" : "not valid"));
      lines.add(
          "Checked against: version "
              + entry.metadata().framework()
              + " of the policy and version "
              + entry.metadata().calendar()
              + " of the calendar");
      section("Answers recorded with the decision");
      answers(formatter.of(entry), lines);
      section("Flags recorded with the decision");
      marks(entry, lines);
      criteria();
      sitting();
      facts();
      endorsements();
    }

    private void section(String title) {
      lines.add("");
      lines.add(title);
    }

    private void criteria() {
      section("Review criteria and results");
      if (entry.verdict().criteria().isEmpty()) {
        lines.add("   None: this option has no criteria.");
      }
      new TreeMap<>(entry.verdict().criteria())
          .forEach(
              (rule, finding) -> {
                lines.add("   Rule " + rule + ": " + finding.answer().displayText());
                finding(finding, 2);
              });
    }

    private void finding(Finding finding, int depth) {
      lines.add("   ".repeat(depth) + finding.answer().displayText() + " - " + finding.says());
      finding.parts().forEach(part -> finding(part, depth + 1));
    }

    private void sitting() {
      Optional<Sitting> sitting =
          entry.event() instanceof DecisionMade made ? made.sitting() : Optional.empty();
      sitting.ifPresent(
          meeting -> {
            section("Meeting (" + meeting.body() + ")");
            for (Attendee attendee : meeting.present()) {
              boolean chairs = meeting.chair().filter(attendee.person()::equals).isPresent();
              lines.add(
                  "   Present: "
                      + attendee.shownAs()
                      + attendee.agency().map(a -> ", for " + a).orElse("")
                      + attendee.seat().map(s -> ", as member " + s).orElse(", not a member")
                      + (chairs ? ", in the chair" : ""));
            }
            lines.add("   Withdrew because of a conflict of interest: " + meeting.withdrawn());
            votes(meeting);
          });
    }

    private void votes(Sitting sitting) {
      lines.add(
          "   Votes: "
              + (sitting.votes().isEmpty() ? "none taken" : formatter().votes(entry).summary()));
      sitting.votes().stream()
          .filter(v -> v.ballot() == Ballot.NO)
          .forEach(v -> lines.add("   Dissent: " + inSeat(v, sitting)));
    }

    private static String inSeat(Vote vote, Sitting sitting) {
      return sitting.present().stream()
          .filter(a -> a.person().equals(vote.person()))
          .map(Attendee::shownAs)
          .findFirst()
          .orElse("a person not recorded as present");
    }

    /** Lists the facts, marking those that have since been erased. */
    private void facts() {
      section("Case details at the time");
      new TreeMap<>(known.values())
          .forEach(
              (id, value) -> {
                FormattedAnswer fact = formatter.fact(id, value);
                lines.add("   " + fact.label() + ": " + fact.answer());
              });
    }

    private void endorsements() {
      List<JournalEntry> later =
          shown.stream().filter(e -> e.sequence() > entry.sequence()).toList();
      section("Later responses");
      if (later.isEmpty()) {
        lines.add("   None recorded.");
      }
      for (JournalEntry journalEntry : later) {
        lines.add(
            "   Entry "
                + journalEntry.sequence()
                + ", "
                + FormattedEntry.when(journalEntry)
                + ": "
                + formatter.title(journalEntry)
                + ", by "
                + journalEntry.metadata().by().capacity());
      }
    }
  }
}
