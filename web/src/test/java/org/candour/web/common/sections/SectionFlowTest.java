package org.candour.web.common.sections;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionGap;
import org.candour.document.write.pdf.Passage;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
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
                  "editor.vm", CaseHeader.subpage(CasePageFixture.any().view(), "Report"), text));

  private final List<String> saved = new ArrayList<>();

  private static SectionEditor editor(String text) {
    return new SectionEditor(
        "/report",
        List.of(
            new SectionEditor.Entry(
                "voice",
                "1. Voice",
                List.of(SectionGap.advice("A note"), SectionGap.unwritten(true))),
            new SectionEditor.Entry("facts", "2. Facts", List.of()),
            new SectionEditor.Entry(
                "agencies", "3. Agencies", List.of(SectionGap.unwritten(false)))),
        new SectionEditor.Open("facts", "2. Facts", "", text, text.length(), true, List.of()),
        List.of(new SectionEditor.Source("s", "School", "", "Tired.", "School: Tired.", true)),
        Map.of());
  }

  private static FormData formIn(Response response) {
    return ((FormView) ((PageModel) response.getEntity()).variables().get("form")).data();
  }

  private Response submit(String current, FormData data) {
    return FLOW.submit(
        current,
        data,
        (input, options) -> {
          if (input.revision() != current.length()) {
            return new Outcome.Changed<>(current);
          }
          saved.add(input.text().orElseThrow());
          return new Outcome.Done<>(input.text().orElseThrow());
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
  void saves_before_it_goes_to_the_next_section_that_is_left_or_quotes() {
    FormData typed = opened("Old").with("text", "New");

    assertThat(submit("Old", typed.with("go", "next")).getLocation())
        .hasPath("/report/sections/agencies");
    submit("Old", typed.with("quote", "s"));
    assertThat(saved).containsExactly("New", "New\n\nSchool: Tired.");
  }

  @Test
  void keeps_a_sign_that_is_not_one_of_its_marks() {
    submit(
        "",
        opened("")
            .with("text", "+ 2 more\r\n# 3 referrals\n* see below\n\n## Next\n- + 1\n\n1. # 4"));

    assertThat(ReportText.markdown(saved.get(0)).passages())
        .containsExactly(
            new Passage.Words("+ 2 more\n# 3 referrals\n* see below"),
            new Passage.Subheading("Next"),
            new Passage.Items(List.of(new Passage.Items.Item("", "+ 1", List.of()))),
            new Passage.Items(List.of(new Passage.Items.Item("1.", "# 4", List.of()))));
  }

  @Test
  void leaves_the_marks_of_saved_lines_and_of_lines_pasted_with_tabs() {
    String old = "# Findings\n* One";
    submit(old, opened(old).with("text", old + "\n*\tTwo\n\n+ 2 more"));

    assertThat(saved).containsExactly(old + "\n*\tTwo\n\n\\+ 2 more");
  }

  @Test
  void gives_each_section_one_mark_and_counts_only_those_that_stop_sending() {
    assertThat(editor("").outline())
        .extracting(SectionEditor.Entry::mark)
        .containsExactly("Not written", "", "Optional");
    assertThat(editor("").sectionsLeft()).isOne();
  }

  @Test
  void
      saves_drafted_answers_only_on_continuing_and_quotes_into_the_box_in_use_or_the_one_answered() {
    SectionEditor asking =
        new SectionEditor(
            "/report",
            editor("").outline(),
            new SectionEditor.Open(
                "facts",
                "2. Facts",
                "",
                "",
                0,
                false,
                true,
                List.of(),
                List.of(
                    new SectionEditor.Answer("report-answer-a", "A?", "", false, "Drafted", false),
                    new SectionEditor.Answer("report-answer-b", "B?", "", false, "", false))),
            List.of(
                new SectionEditor.Source(
                    "s", "School", "", "Tired.", "School: Tired.", true, "report-answer-b")),
            Map.of());
    SectionFlow<String> flow = new SectionFlow<>(report -> asking, FLOW.pages());
    SectionFlow.Saver<String> saver =
        (input, options) -> {
          saved.add(input.text().orElse("") + input.answers());
          return new Outcome.Done<>("");
        };
    FormData opened = formIn(flow.show("", FormData.empty()));

    flow.submit("", opened.with("go", "preview"), saver);
    flow.submit("", opened.with("go", "next"), saver);
    flow.submit("", opened.with("quote", "s"), saver);
    flow.submit("", opened.with("quote", "s").with("box", "report-answer-a"), saver);

    assertThat(saved)
        .containsExactly(
            "{a=Drafted, b=}",
            "{a=Drafted, b=School: Tired.}",
            "{a=Drafted\n\nSchool: Tired., b=}");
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

  @Test
  void saves_ticks_as_one_answer_and_only_once_they_change() {
    String name = SectionInput.EVENTS;
    SectionEditor.Answer events =
        new SectionEditor.Answer(
            name,
            "Events",
            "",
            false,
            "a b",
            false,
            List.of(),
            Map.of("a", "A", "b", "B", "c", "C"));
    SectionEditor.Open open =
        new SectionEditor.Open(
            "facts", "2. Facts", "", "", 0, true, false, List.of(), List.of(events));
    SectionFlow<String> flow =
        new SectionFlow<>(
            report -> new SectionEditor("/report", editor("").outline(), open, List.of(), Map.of()),
            FLOW.pages());
    FormData shown = formIn(flow.show("", FormData.empty()));

    for (List<String> ticks : List.of(List.of("", "a", "b"), List.of("", "a", "c"), List.of(""))) {
      flow.submit(
          "",
          shown.with(name, ticks),
          (input, options) -> {
            saved.addAll(input.answers().values());
            return new Outcome.Done<>("");
          });
    }

    assertThat(shown.all(name)).containsExactly("a", "b");
    assertThat(saved).containsExactly("a c", "");
  }

  @Test
  void knows_each_recommendations_box_after_a_removal_a_split_and_a_colleagues_save() {
    List<String> before = List.of("Audit.", "Train.", "Share.");
    List<String> colleagues = List.of("Listen.", "Audit.", "Train.");
    SectionFlow<String> flow =
        new SectionFlow<>(
            text ->
                editor(text)
                    .listing(new RecommendationFields(text.isEmpty() ? before : colleagues)),
            FLOW.pages());
    List<Map<Integer, Integer>> boxes = new ArrayList<>();
    SectionFlow.Saver<String> saver =
        (input, options) -> {
          boxes.add(input.earlierBoxes(input.revision() == 0 ? before : colleagues));
          return new Outcome.Changed<>("Theirs");
        };
    FormData typed =
        formIn(flow.show("", FormData.empty()))
            .with("report-recommendation-1", "")
            .with("report-recommendation-2", "Run a course.")
            .with("recommendations", "1. Visit.\n2. Ring.");

    FormData split = formIn(flow.submit("", typed, saver));
    flow.submit("Theirs", formIn(flow.submit("", split, saver)), saver);

    assertThat(boxes).containsExactly(Map.of(1, 2, 2, 3, 3, 0, 4, 0), Map.of(1, 3, 3, 0, 4, 0));
  }

  @Test
  void puts_in_the_page_what_each_recommendations_box_was_opened_with() {
    SectionEditor listing = editor("").listing(new RecommendationFields(List.of("Audit.")));
    Object form =
        ((PageModel)
                new SectionFlow<String>(text -> listing, FLOW.pages())
                    .show("", FormData.empty())
                    .getEntity())
            .variables()
            .get("form");

    assertThat(
            TestPageRenderer.TEMPLATES.render(
                "sections/recommendations.vm", Map.of("editor", listing, "form", form)))
        .contains(
            "name=\"opened-report-recommendation-1\" value=\"" + SectionInput.hashOf("Audit."));
  }
}
