package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.paths.CaseDriver;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.Gaps;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.validation.Ruling;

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

  private final CaseDriver driver;

  DraftingCase() {
    this(STEPS);
  }

  DraftingCase(String steps) {
    Framework framework =
        new SmallFramework(SmallFramework.SOUND + steps).read().framework().orElseThrow();
    driver =
        CaseDriver.of(framework)
            .post("manager", "director")
            .worksFor("manager", "council")
            .on("2026-06-01");
    does(
        "manager",
        new ReviewEvent.CaseOpened("NS-1"),
        new ReviewEvent.ReviewOpened("r1", "appraisal", "council", Map.of()));
  }

  /** Completes the steps before the report. */
  DraftingCase readyToWrite() {
    return does("director", done("notify", Map.of())).does("manager", done("terms", Map.of()));
  }

  DraftingCase on(String day) {
    driver.on(day);
    return this;
  }

  DraftingCase storedWithGaps(JournalEvent event, String... gaps) {
    driver.storedWithGaps(event, gaps);
    return this;
  }

  DraftingCase does(String person, JournalEvent... events) {
    assertThat(refusals(person, events)).isEmpty();
    return this;
  }

  /** Submits the events, and returns the reasons if they are refused. */
  List<String> refusals(String person, JournalEvent... events) {
    Ruling ruling = driver.by(person).submit(events);
    if (ruling instanceof Ruling.Refused refused) {
      return refused.reasons().stream().map(Reason::message).toList();
    }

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
    return driver.caseFile().journal();
  }

  Assessment assessment() {
    return driver.assessment();
  }

  /** Returns the owner and name of each task. */
  List<String> tasks() {
    return new CaseTasks(driver.caseFile(), assessment())
        .all().stream().map(task -> task.owner().code() + ": " + task.name()).toList();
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
