package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.reviews.reports.ReportFixture.REVIEW;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.PanelFixture;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.reviews.letters.LetterKind;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.time.AtInstant;
import org.candour.engine.documents.Gaps;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.Journal;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Sending a report")
class SendingRuleTest {
  private static final String STEP = "notice";
  private static final CommandOptions NOW = CommandOptions.now();
  private static final Optional<String> DECLARED = Optional.of(ReviewDocument.OUTSIDE_REPORT);

  @Test
  void needs_a_sign_off_that_has_not_lapsed(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    long revision = at.signOff().status().revision("analysis");
    done(at.save("manager", "analysis", "Changed.", revision));

    assertThat(send(at, NOW)).isInstanceOf(Outcome.Refused.class);
    assertThat(isOffered(at)).isFalse();

    at.signOff();

    assertThat(isOffered(at)).isTrue();
    done(send(at, NOW));
    assertThat(at.gaps()).isEmpty();
  }

  @Test
  void accepts_only_a_file_that_is_declared_to_be_the_report(TestStore db) throws IOException {
    ReportFixture at = ReportFixture.on(db);
    done(attach(at, STEP, Optional.empty()));

    assertThat(attach(at, "request", DECLARED)).isInstanceOf(Outcome.Refused.class);
    assertThat(send(at, NOW)).isInstanceOf(Outcome.Refused.class);
    assertThat(tasks(at)).containsExactly(Task.Kind.PREPARE_REPORT);

    done(attach(at, STEP, DECLARED));

    assertThat(tasks(at)).containsExactly(Task.Kind.DO);
    done(send(at, NOW));
    assertThat(at.gaps()).isEmpty();
  }

  @Test
  void in_the_past_leaves_a_gap_and_a_task_until_the_report_is_attached(TestStore db)
      throws IOException {
    ReportFixture at = ReportFixture.on(db);
    done(send(at, NOW.reportedAt(new AtInstant(at.decided().at().now()))));

    assertThat(at.gaps()).containsExactly(Gaps.WITHOUT_REPORT);
    assertThat(tasks(at)).containsExactly(Task.Kind.PREPARE_REPORT);

    done(attach(at, STEP, DECLARED));

    assertThat(at.gaps()).isEmpty();
    assertThat(tasks(at)).isEmpty();
  }

  @Test
  void before_its_sign_off_leaves_a_gap_and_a_task_until_the_signed_report_is_sent(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    done(send(at, NOW.reportedAt(new AtInstant(at.decided().at().now()))));

    assertThat(at.gaps()).containsExactly(Gaps.WITHOUT_REPORT);

    at.signOff();

    assertThat(at.gaps()).containsExactly(Gaps.WITHOUT_REPORT);
    assertThat(tasks(at)).containsExactly(Task.Kind.PREPARE_REPORT);
    assertThat(ReportSending.of(at.view("manager"))).isPresent();

    done(send(at, NOW));

    assertThat(send(at, NOW)).asString().contains("already been recorded");
    assertThat(at.gaps()).isEmpty();
    assertThat(tasks(at)).isEmpty();
  }

  @Test
  void needs_a_new_sign_off_once_the_decision_is_retaken(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.signOff();
    retakeDecision(at);

    assertThat(send(at, NOW)).asString().contains("since the decision changed");
    assertThat(ReportSending.of(at.view("manager"))).isEmpty();
    assertThat(tasks(at)).containsExactly(Task.Kind.PREPARE_REPORT);

    at.signOff();
    done(send(at, NOW));
  }

  @Test
  void needs_a_new_attachment_once_the_decision_is_retaken(TestStore db) throws IOException {
    ReportFixture at = ReportFixture.on(db);
    done(attach(at, STEP, DECLARED));
    retakeDecision(at);

    assertThat(send(at, NOW)).asString().contains("since the decision changed");
    done(send(at, NOW.reportedAt(new AtInstant(at.decided().at().now()))));
    assertThat(at.gaps()).containsExactly(Gaps.WITHOUT_REPORT);

    done(attach(at, STEP, DECLARED));
    assertThat(at.gaps()).isEmpty();
  }

  @Test
  void again_after_a_correction_keeps_the_first_sending(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.signOff();
    done(send(at, NOW));
    Optional<Long> first = at.view("manager").review().step(STEP).orElseThrow().sequence();
    assertThat(ReportSending.of(at.view("manager"))).isEmpty();

    done(
        at.save(
            "manager", "analysis", "Changed.", at.view("manager").status().revision("analysis")));
    assertThat(send(at, NOW)).isInstanceOf(Outcome.Refused.class);
    at.signOff();
    assertThat(ReportSending.of(at.view("manager"))).isPresent();
    done(send(at, NOW));

    assertThat(send(at, NOW)).asString().contains("already been recorded");
    assertThat(at.view("manager").review().step(STEP).orElseThrow().sequence()).isEqualTo(first);
    assertThat(at.gaps()).isEmpty();
  }

  @Test
  void again_after_a_correction_has_a_task_and_a_letter_that_says_so(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.signOff();
    done(send(at, NOW));
    assertThat(tasks(at)).isEmpty();
    assertThat(coveringLetter(at)).doesNotContain("replaces");
    long revision = at.view("manager").status().revision("analysis");
    done(at.save("manager", "analysis", "Changed.", revision));
    at.signOff();

    assertThat(at.caseView().tasks())
        .filteredOn(visible -> visible.task().step().equals(STEP))
        .singleElement()
        .satisfies(
            visible -> {
              assertThat(visible.task().name()).isEqualTo("Send the corrected outcome report");
              assertThat(visible.task().owner().isBusinessUnit()).isTrue();
              assertThat(visible.task().isTarget()).isTrue();
            });
    String replaces = "This report replaces the one that we sent on 19 January 2026.";
    assertThat(coveringLetter(at)).contains(replaces);

    done(send(at, NOW));
    assertThat(tasks(at)).isEmpty();
    assertThat(coveringLetter(at)).contains(replaces);
  }

  private static String coveringLetter(ReportFixture at) {
    return at.casework()
        .letters()
        .write(at.user("manager"), at.decided().reference(), REVIEW, LetterKind.NATIONAL, "")
        .orElseThrow()
        .toString();
  }

  @Test
  void leaves_each_signed_version_to_be_downloaded_as_it_was(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.signOff();
    done(send(at, NOW));
    List<Passage> sent = at.paper("manager").passages();
    done(
        at.save(
            "manager",
            "analysis",
            "On reflection.",
            at.view("manager").status().revision("analysis")));
    done(at.save("manager", "facts", "A later account.", 0));

    assertThat(at.paper("manager").toString()).contains("On reflection.");
    assertThat(version(at, "manager", 1).orElseThrow().passages()).isEqualTo(sent);
    assertThat(version(at, "manager", 2)).isEmpty();
    assertThat(version(at, "stranger", 1)).isEmpty();

    at.signOff();
    assertThat(version(at, "manager", 1).orElseThrow().passages()).isEqualTo(sent);
    assertThat(version(at, "manager", 2).orElseThrow().toString())
        .contains(
            "A later account.",
            "It replaces version 1, which director signed off on 19 January 2026.");
    assertThat(at.view("manager").signedVersions())
        .extracting(signed -> signed.sent().isPresent())
        .containsExactly(true, false);
  }

  private static Optional<GeneratedPaper> version(ReportFixture at, String person, int number) {
    return at.casework()
        .reports()
        .signedPaper(at.user(person), at.decided().reference(), REVIEW, number);
  }

  private static void retakeDecision(ReportFixture at) {
    long decision =
        at.view("manager").review().step("what-next").orElseThrow().sequence().orElseThrow();
    Sitting sitting =
        Journal.of(at.caseView().history())
            .find(decision)
            .orElseThrow()
            .event()
            .basedOnSitting()
            .orElseThrow();
    at.onCase(
        "manager",
        new CorrectionCommand.Correct(
            decision, CorrectionEvent.Corrected.WITHDRAWN, new Value.Text("Recorded too soon.")));
    PanelFixture panel = at.decided().at();
    String item =
        panel
            .execute(
                sitting.meeting(),
                NOW,
                new AgendaCommand.ListItem(at.decided().reference(), REVIEW, "what-next"))
            .status()
            .items()
            .get(1)
            .item();
    panel.execute(
        sitting.meeting(),
        NOW,
        new AgendaCommand.DecideItem(
            item,
            "review",
            Map.of("reasons", new Value.Text("It was serious.")),
            sitting.votes(),
            Optional.empty()));
  }

  private static boolean isOffered(ReportFixture at) {
    return at.view("director").review().offers().stream()
        .anyMatch(offer -> offer.step().equals(STEP) && offer.open());
  }

  private static List<Task.Kind> tasks(ReportFixture at) {
    return at.caseView().tasks().stream()
        .map(visible -> visible.task())
        .filter(task -> task.step().equals(STEP))
        .map(Task::kind)
        .toList();
  }

  private static Outcome<CaseView> send(ReportFixture at, CommandOptions options) {
    return at.casework()
        .cases()
        .execute(
            at.user("director"),
            at.decided().reference(),
            new ProgressCommand.DoStep(
                REVIEW,
                STEP,
                Optional.empty(),
                Optional.empty(),
                Map.of("checked", new Value.YesNo(true))),
            options);
  }

  private static Outcome<?> attach(ReportFixture at, String step, Optional<String> document)
      throws IOException {
    AttachmentService attachments =
        new AttachmentService(
            at.decided().at().db().store(),
            TestStore.newCache(at.framework()),
            at.decided().at()::now,
            TestStore.FILES);
    return attachments.attach(
        at.user("manager"),
        new AttachmentTarget.InCase(
            at.decided().reference(),
            Optional.of(new ReviewStepKey(REVIEW, step)),
            Optional.empty(),
            document),
        new IncomingFile(
            "Report.txt", new ByteArrayInputStream("Approved.".getBytes(StandardCharsets.UTF_8))),
        NOW);
  }
}
