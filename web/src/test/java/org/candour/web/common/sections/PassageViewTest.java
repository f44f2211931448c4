package org.candour.web.common.sections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.TEMPLATES;

import java.util.List;
import java.util.Map;
import org.candour.application.common.sections.ReportText;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.TableLayout;
import org.junit.jupiter.api.Test;

class PassageViewTest {
  @Test
  void an_authors_structure_is_real_and_their_words_stay_text() {
    String table =
        "| Measure ".repeat(40) + "|\n" + "| --- ".repeat(40) + "|\n" + "| <i> ".repeat(40) + "|";
    List<Passage> passages =
        ReportText.markdown("## Health\n\n3. Say <b>\n   - why\n\n" + table).passages();

    String html =
        TEMPLATES.render(
            "sections/passages.vm", Map.of("level", "h3", "passages", PassageView.of(passages)));
    assertThat(html)
        .contains(
            "Health</h3>", "<span>3. </span>Say &lt;b&gt;<ul", "Measure</th>", "&lt;i&gt;</td>");
  }

  @Test
  void labelled_rows_facts_and_notes_in_cells_are_all_shown() {
    Passage table =
        Passage.Table.of(
            "Events",
            List.of(TableLayout.Column.left("Date", 100)),
            List.of(TableLayout.Row.of(TableLayout.Cell.of("2 Dec").withNote("7 weeks")).marked()));
    List<Passage> passages =
        List.of(
            Passage.Panel.of(
                List.of(
                    Passage.Labelled.Row.named("Decision", new Passage.Outcome("No review"), table)
                        .withNote("By <b>"),
                    Passage.Labelled.Row.asked("Quorum", new Passage.Urgent("Not quorate")))),
            new Passage.Verdict("Sam died.", "The date is not recorded."),
            new Passage.Numbered(List.of(new Passage.RunIn("", "Audit"))),
            new Passage.ClosingNote(new Passage.RunIn("", "Do not forward it.")),
            new Passage.Facts(List.of(new Passage.Facts.Fact("Sex", "Male"))));

    String html =
        TEMPLATES.render(
            "sections/passages.vm", Map.of("level", "h3", "passages", PassageView.of(passages)));

    assertThat(html)
        .containsSubsequence(
            "Decision",
            "By &lt;b&gt;",
            "No review",
            "cd-passage__marked",
            "2 Dec",
            "7 weeks",
            "Quorum",
            "Not quorate",
            "Sam died.",
            "The date is not recorded.",
            "Audit",
            "Do not forward it.",
            "<dt>Sex",
            "Male");
  }
}
