package org.candour.web.assurance.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.EvidenceFixture.MANAGER;

import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import org.candour.application.assurance.evidence.EvidenceSelection;
import org.candour.application.cases.files.FileView;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.EvidenceFixture;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The pages that download evidence")
class EvidencePagesTest {
  @AutoClose private static final EvidenceFixture fixture = new EvidenceFixture();

  @Test
  void the_form_starts_with_the_last_year_and_keeps_an_end_date_before_the_start() {
    FormFlow form = EvidenceForm.flow(fixture.service.choices(MANAGER).orElseThrow());
    FormData year = EvidenceForm.answers(FormData.empty(), fixture.demo.today());
    FormData backwards = year.with("to", LocalDate.of(2019, 3, 4));

    Response refused =
        form.after(
            backwards,
            fixture.service.check(MANAGER, EvidenceForm.selection(backwards)),
            evidence -> EvidenceController.checkPage(evidence).show());

    assertThat(EvidenceForm.selection(year))
        .isEqualTo(EvidenceSelection.yearTo(fixture.demo.today()));
    assertThat(refused.getStatus()).isEqualTo(422);
    assertThat(RenderedPages.html(refused))
        .contains("The end date must be the same as or after the start date.", "value=\"2019\"");
  }

  @Test
  void the_check_asks_for_a_reason_only_for_a_file_that_is_left_out() {
    String reference = fixture.review("Mabel Thorogood", "training");
    FileView passed = fixture.attach(reference, "Audit.txt", "The first audit.");
    FileView held = fixture.attach(reference, "Notes.txt", "We visited Mabel on Monday.");
    FormData sent =
        FormData.empty()
            .with("include:" + held.id(), "IDENTIFIES_NO_ONE")
            .with("include:" + passed.id(), "");

    assertThat(
            RenderedPages.html(
                EvidenceController.checkPage(fixture.check(MANAGER, "training")).show(sent)))
        .contains(
            "1 review, with 1 finding and 1 action on Training.",
            "1 of 2 passed the name check",
            "It may identify a person: “Mabel”.",
            "name=\"include:" + held.id(),
            "value=\"IDENTIFIES_NO_ONE\" selected",
            "name=\"theme\" value=\"training\"")
        .doesNotContain("include:" + passed.id(), "#if");
    assertThat(EvidenceForm.reasons(sent)).containsOnlyKeys(held.id());
  }
}
