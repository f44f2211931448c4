package org.candour.web.common.sections;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.sections.SectionGap;
import org.candour.web.CasePageFixture;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.PageModel;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The section editor")
class SectionFlowTest {

  /** A report is its open section's text, and its revision is that text's length. */
  private static final SectionFlow<String> FLOW =
      new SectionFlow<>(
          SectionFlowTest::editor,
          text ->
              new FormPage(
                  "editor.vm",
                  CaseHeader.subpage(
                      CasePageFixture.all().findFirst().orElseThrow().view(), "Report"),
                  text));

  private final List<String> saved = new ArrayList<>();

  private static SectionEditor editor(String text) {
    return new SectionEditor(
        "/report",
        List.of(
            new SectionEditor.Entry("voice", "1. Voice", List.of(SectionGap.advice("Not written"))),
            new SectionEditor.Entry("facts", "2. Facts", List.of()),
            new SectionEditor.Entry("agencies", "3. Agencies", List.of())),
        new SectionEditor.Open("facts", "2. Facts", "", text, text.length(), "", true, List.of()),
        List.of(new SectionEditor.Source("s", "School", "", "Tired.", "“Tired.” (School)", true)),
        Map.of());
  }

  private static FormData formIn(Response response) {
    return ((FormView) ((PageModel) response.getEntity()).variables().get("form")).data();
  }

  private Response submit(String current, FormData data) {
    return FLOW.submit(
        current,
        data,
        (text, revision, options) -> {
          if (revision != current.length()) {
            return new Outcome.Changed<>(current);
          }
          saved.add(text.orElseThrow());
          return new Outcome.Done<>(text.orElseThrow());
        });
  }

  private static FormData opened(String text) {
    return formIn(FLOW.show(text, FormData.empty()));
  }

  @Test
  void moves_on_without_saving_text_that_was_left_alone_even_if_a_colleague_changed_it() {
    FormData sent = opened("One\nTwo").with("text", "One\r\nTwo").with("go", "section-agencies");

    assertThat(submit("A colleague’s", sent).getLocation())
        .hasToString("/report/sections/agencies");
    assertThat(saved).isEmpty();
  }

  @Test
  void saves_before_it_goes_to_the_next_gap_or_quotes() {
    FormData typed = opened("Old").with("text", "New");

    assertThat(submit("Old", typed.with("go", "gap")).getLocation())
        .hasPath("/report/sections/voice");
    submit("Old", typed.with("quote", "s"));
    assertThat(saved).containsExactly("New", "New\n\n“Tired.” (School)");
  }

  @Test
  void keeps_the_text_after_a_conflict_and_then_saves_it() {
    Response conflict = submit("Theirs", opened("Old").with("text", "Mine"));

    assertThat(conflict.getStatus()).isEqualTo(409);
    submit("Theirs", formIn(conflict));
    assertThat(saved).containsExactly("Mine");
  }

  @Test
  void keeps_the_text_if_a_source_has_gone() {
    Response refused = submit("Old", opened("Old").with("text", "New").with("quote", "erased"));

    assertThat(refused.getStatus()).isEqualTo(422);
    assertThat(formIn(refused).text("text")).isEqualTo("New");
  }
}
