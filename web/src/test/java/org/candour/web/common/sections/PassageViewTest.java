package org.candour.web.common.sections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.TEMPLATES;

import java.util.List;
import java.util.Map;
import org.candour.application.common.sections.ReportText;
import org.candour.document.write.pdf.Passage;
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
}
