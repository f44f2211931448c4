package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.DraftingCase.PLAIN;
import static org.candour.config.DraftingCase.attached;
import static org.candour.config.DraftingCase.decided;
import static org.candour.config.DraftingCase.done;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.config.error.FrameworkError;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.PolicyGap;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.Gaps;
import org.candour.engine.reports.ReportSignOff;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentsTest {
  private final DraftingCase review = new DraftingCase();

  private static Map<String, Value> version(int number) {
    return Map.of("report", new Value.Document(number, 0, ""));
  }

  @Test
  void a_step_is_done_only_when_its_document_is_attached() {
    review.readyToWrite();

    assertThat(review.refusals("manager", done("write", PLAIN)))
        .containsExactly("“Report” has not been attached.");
    assertThat(
            review.refusals(
                "manager",
                done(
                    "write",
                    Map.of("plain", new Value.YesNo(true), "report", new Value.NotKnown()))))
        .containsExactly("“Report” has not been attached.");
    review.attach("aa").does("manager", done("write", PLAIN));
  }

  @Test
  void a_document_belongs_to_the_step_that_asks_for_it() {
    assertThat(review.refusals("manager", attached("terms", "report", "aa")))
        .containsExactly("That step does not ask for this document.");
  }

  /** A check before the sign-off, whether or not its question names the report. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "report: { name: Report, takes: document, signs off: write }",
        "report-2: { name: Report, takes: document }"
      })
  void a_later_version_is_not_approved_until_every_sign_off_is_given_again(String question) {
    String steps =
        DraftingCase.STEPS.replace("after: [write]", "after: [check]")
            + "      check: { decision: Check, who: manager, after: [write], rule: NS-G-01, if they disagree: not set,"
            + " options: { ok: Fine, amend: { name: Sent back, reopens: write } }, asks: { "
            + question
            + " } }\n"
            + "      publish: { duty: Published, who: manager, after: [sign], rule: NS-G-01, publishes: { as: review, document: report } }\n";
    JournalEvent checked =
        new DecisionEvent.DecisionMade(
            "r1", "check", "ok", Map.of(), Optional.empty(), Optional.empty());
    DraftingCase twice = new DraftingCase(steps).readyToWrite().attach("aa").attach("bb");
    twice.does("manager", done("write", PLAIN)).does("manager", checked);
    assertThat(twice.approved()).isEmpty();
    assertThat(PolicyGap.in(twice.review().type())).hasSize(question.contains("signs off") ? 0 : 1);

    twice.does("director", decided("agreed", Map.of())).attach("cc");
    assertThat(twice.tasks())
        .filteredOn(task -> task.contains("version") || task.contains("Review a decision"))
        .containsExactly("post:manager: Sign off version 3 of “Report”");
    twice.does("director", decided("agreed", version(3)));
    assertThat(twice.approved()).contains("bb");
    assertThat(twice.assessment().findings())
        .extracting(finding -> finding.reason().message())
        .containsExactly(
            "Version 3 of “Report” is not signed off. Version 2 remains the approved one.");

    twice.does("manager", checked);
    assertThat(twice.approved()).contains("cc");
    assertThat(twice.assessment().findings()).isEmpty();
  }

  @Test
  void a_later_version_is_a_task_for_the_signer_and_not_for_the_business_unit() {
    review.readyToWrite().attach("aa").does("manager", done("write", PLAIN));
    review.does("director", decided("agreed", version(1))).attach("bb");

    assertThat(review.tasks()).contains("post:director: Sign off version 2 of “Report”");
    assertThat(review.assessment().workList()).isEmpty();

    review.does("director", decided("agreed", version(2)));
    assertThat(review.tasks()).noneMatch(task -> task.contains("Sign off"));
  }

  @Test
  void the_first_sign_off_of_a_corrected_report_decides_lateness() {
    DraftingCase corrected =
        new DraftingCase(
            DraftingCase.STEPS.replace(
                "decision: Sign-off\n",
                "decision: Sign-off\n        limits: [{ rule: NS-G-01, within: 10 days, of: referral }]\n"));
    corrected.readyToWrite().attach("aa").does("manager", done("write", PLAIN));
    corrected.on("2026-06-03").does("director", decided("agreed", version(1)));
    long first = corrected.journal().size();
    corrected.on("2026-07-15").attach("bb").does("director", decided("agreed", version(2)));

    StepDeadline due = corrected.review().step("sign").orElseThrow().due().get(0);
    assertThat(due.state()).isEqualTo(StepDeadline.State.MET);
    assertThat(ReportSignOff.day(corrected.review().type(), corrected.review().steps()))
        .contains(LocalDate.of(2026, 6, 3));
    assertThat(corrected.journal().get(corrected.journal().size() - 1).verdict().marks()).isEmpty();
    assertThat(corrected.approved()).contains("bb");

    corrected.does(
        "director",
        new CorrectionEvent.Corrected(
            first,
            CorrectionEvent.Corrected.HAPPENED,
            Map.of(
                CorrectionEvent.Corrected.HAPPENED,
                new Value.Moment(new OnDate(LocalDate.of(2026, 6, 30))))));

    assertThat(corrected.review().step("sign").orElseThrow().due().get(0).state())
        .isEqualTo(StepDeadline.State.MET_LATE);
  }

  @Test
  void a_decision_names_the_version_that_was_read() {
    review.readyToWrite().attach("aa").does("manager", done("write", PLAIN)).attach("bb");

    assertThat(review.refusals("director", decided("agreed", version(7))))
        .containsExactly("“Report” has no version 7.");
    review.does("director", decided("agreed", version(1)));
    assertThat(review.approved()).contains("aa");
  }

  @Test
  void a_draft_that_is_sent_back_is_not_approved() {
    review
        .readyToWrite()
        .attach("aa")
        .does("manager", done("write", PLAIN))
        .does("director", decided("amend", Map.of()));

    assertThat(review.approved()).isEmpty();
    assertThat(review.review().step("write").orElseThrow().state())
        .isEqualTo(StepStatus.State.OPEN);
  }

  @Test
  void gaps_that_an_earlier_release_stored_close_when_they_are_filled() {
    review.does("director", done("notify", Map.of()));
    assertThat(review.refusals("manager", done("write", Map.of()))).hasSize(3);

    String[] gaps = {
      "Recorded before “Terms set”.",
      "Recorded without “Is it plain?”.",
      "Recorded without “Report”."
    };
    review.storedWithGaps(done("write", Map.of()), gaps);
    long written = review.journal().size();
    assertThat(review.gaps()).containsExactlyInAnyOrder(gaps);
    assertThat(Gaps.in(review.assessment(), review.journal()))
        .flatExtracting(gap -> gap.answer().map(Field::id).stream().toList())
        .as("the answers that a correction can supply")
        .containsExactly("plain");

    review
        .attach("aa")
        .does(
            "manager",
            done("terms", Map.of()),
            new CorrectionEvent.Corrected(written, "plain", PLAIN));
    assertThat(review.gaps()).isEmpty();
  }

  @Test
  void a_sign_off_must_name_the_step_that_attaches_its_document() {
    SmallFramework broken =
        new SmallFramework(
            SmallFramework.SOUND
                + DraftingCase.STEPS.replace("signs off: write", "signs off: terms"));

    assertThat(broken.errors())
        .singleElement()
        .extracting(FrameworkError::describe)
        .asString()
        .contains("no document with the id “report”");
  }
}
