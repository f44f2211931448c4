package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.body.Actor;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.Gaps;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.engine.validation.Strictness;

/** Test fixture: a review in which the manager writes a report and the director signs it off. */
final class DraftingCase {
  static final String STEPS =
      """
            terms:
              duty: Terms set
              who: manager
              after: [notify]
              rule: NS-G-01
              newly required: yes
            write:
              duty: Report written
              who: manager
              after: [terms]
              rule: NS-G-01
              asks:
                report: { name: Report, takes: document, rule: NS-G-01, comments from: [case-panel] }
                plain: { name: Is it plain?, takes: yes or no, rule: NS-G-01, newly required: yes }
            sign:
              decision: Sign-off
              who: director
              after: [write]
              rule: NS-G-01
              options: { agreed: Agreed, amend: { name: Sent back, reopens: [write] } }
              if they disagree: not set
              asks:
                report: { name: Report, takes: document, rule: NS-G-01, signs off: write }
      """;
  static final Map<String, Value> PLAIN = Map.of("plain", new Value.YesNo(true));
  private static final Instant NOW = Instant.parse("2026-06-01T09:00:00Z");

  private CaseFile file;
  private boolean olderClient;

  DraftingCase() {
    this(STEPS);
  }

  DraftingCase(String steps) {
    Framework framework =
        new SmallFramework(SmallFramework.SOUND + steps).read().framework().orElseThrow();
    file =
        new CaseFile(
            JournalSubject.ofCase("case"),
            List.of(),
            new FrameworkHistory(List.of(framework)),
            BankHolidays.of("england-and-wales"),
            new Appointments(List.of(holder("manager"), holder("director"))));
    does(
        "manager",
        new ReviewEvent.CaseOpened("NS-1"),
        new ReviewEvent.ReviewOpened("r1", "appraisal", "council", Map.of()));
  }

  private static Appointment holder(String post) {
    return new Appointment(
        new PersonId(post),
        "council",
        new HoldsPost(post),
        LocalDate.of(2026, 1, 1),
        Optional.empty());
  }

  /** Completes the steps before the report. */
  DraftingCase readyToWrite() {
    return does("director", done("notify", Map.of())).does("manager", done("terms", Map.of()));
  }

  DraftingCase fromOlderClient() {
    olderClient = true;
    return this;
  }

  DraftingCase does(String person, JournalEvent... events) {
    assertThat(refusals(person, events)).isEmpty();
    return this;
  }

  /** Submits the events, and returns the reasons if they are refused. */
  List<String> refusals(String person, JournalEvent... events) {
    Ruling ruling =
        Engine.validate(
            file,
            new Proposal(
                List.of(events),
                new AtInstant(NOW),
                NOW,
                new Actor(new PersonId(person), person),
                EntryBasis.ACT,
                Optional.empty(),
                olderClient ? Strictness.LENIENT : Strictness.FULL,
                false));
    if (ruling instanceof Ruling.Refused refused) {
      return refused.reasons().stream().map(Reason::message).toList();
    }
    ((Ruling.Admitted) ruling).entries().forEach(entry -> file = file.plus(entry));
    return List.of();
  }

  DraftingCase attach(String hash) {
    return does("manager", attached("write", "report", hash));
  }

  static JournalEvent attached(String step, String document, String hash) {
    return new FileEvent.FileAttached(
        Optional.of("r1"),
        Optional.of(step),
        Optional.empty(),
        new AttachedFile(hash, "text/plain", 1, hash, Optional.empty()),
        Map.of(
            AttachedFile.NAME,
            new Value.Text("Report.txt"),
            AttachedFile.HASH,
            new Value.Text(hash)),
        Optional.of(FileEvent.VersionOf.next(document)));
  }

  static JournalEvent done(String step, Map<String, Value> answers) {
    return new ProgressEvent.StepDone("r1", step, Optional.empty(), Optional.empty(), answers);
  }

  static JournalEvent decided(String option, Map<String, Value> answers) {
    return new DecisionEvent.DecisionMade(
        "r1", "sign", option, answers, Optional.empty(), Optional.empty());
  }

  List<JournalEntry> journal() {
    return file.journal();
  }

  Assessment assessment() {
    return Engine.assess(file, NOW, NOW);
  }

  ReviewStatus review() {
    return assessment().review("r1").orElseThrow();
  }

  /** Returns the hash of the approved version. */
  Optional<String> approved() {
    return ReviewDocuments.of(review(), journal()).approved("report").map(DocumentVersion::sha256);
  }

  List<String> gaps() {
    return Gaps.in(assessment(), journal()).stream().map(Gaps.Gap::description).toList();
  }
}
