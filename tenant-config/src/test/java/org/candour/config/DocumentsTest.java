package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.DraftingCase.PLAIN;
import static org.candour.config.DraftingCase.attached;
import static org.candour.config.DraftingCase.decided;
import static org.candour.config.DraftingCase.done;

import java.util.Map;
import org.candour.config.error.FrameworkError;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.Gaps;
import org.junit.jupiter.api.Test;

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

  @Test
  void a_later_version_is_not_approved_until_it_is_signed_off_too() {
    review.readyToWrite().attach("aa").attach("bb").does("manager", done("write", PLAIN));
    assertThat(review.approved()).isEmpty();

    review.does("director", decided("agreed", Map.of())).attach("cc");

    assertThat(review.approved()).contains("bb");
    assertThat(review.assessment().findings())
        .extracting(finding -> finding.reason().message())
        .containsExactly(
            "Version 3 of “Report” is not signed off. Version 2 remains the approved one.");

    review.does("director", decided("agreed", version(3)));
    assertThat(review.approved()).contains("cc");
    assertThat(review.assessment().findings()).isEmpty();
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
  void an_older_client_leaves_gaps_that_close_when_they_are_filled() {
    review.does("director", done("notify", Map.of()));
    assertThat(review.refusals("manager", done("write", Map.of()))).hasSize(3);

    review.fromOlderClient().does("manager", done("write", Map.of()));
    long written = review.journal().size();
    assertThat(review.gaps())
        .containsExactlyInAnyOrder(
            "Recorded before “Terms set”.",
            "Recorded without “Is it plain?”.",
            "Recorded without “Report”.");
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
  void an_older_client_cannot_skip_what_comes_before_a_newly_required_step() {
    assertThat(review.fromOlderClient().refusals("manager", done("write", Map.of())))
        .containsExactly("“Ministry told” comes first, and it has not been recorded.");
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
