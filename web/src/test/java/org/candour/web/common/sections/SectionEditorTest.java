package org.candour.web.common.sections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.candour.application.common.sections.SectionGap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("“Save and continue”")
class SectionEditorTest {
  private static final List<SectionEditor.Entry> OUTLINE =
      List.of(
          new SectionEditor.Entry("facts", "Facts", List.of()),
          new SectionEditor.Entry("family", "Family", List.of(SectionGap.advice("Sex is missing"))),
          new SectionEditor.Entry("voice", "Voice", List.of(SectionGap.unwritten(false)), true),
          new SectionEditor.Entry("learning", "Learning", List.of(SectionGap.unwritten(true))));

  private static String after(String section) {
    SectionEditor.Open open = new SectionEditor.Open(section, "", "", "", 0, true, List.of());
    return new SectionEditor("", OUTLINE, open, List.of(), Map.of())
        .destination(SectionEditor.NEXT);
  }

  @Test
  void stops_once_at_an_optional_section_that_is_not_written() {
    assertThat(SectionEditor.firstLeft(OUTLINE)).isEqualTo("voice");
    assertThat(after("facts")).isEqualTo("/sections/family");
    assertThat(after("family")).isEqualTo("/sections/voice");
    assertThat(after("voice")).isEqualTo("/sections/learning");
    assertThat(after("learning")).isEqualTo("/sections/learning");
  }

  @Test
  void stops_at_a_required_box_for_the_text_if_a_section_is_left_and_its_questions_are_optional() {
    assertThat(leadsWithText("learning", true)).isTrue();
    assertThat(leadsWithText("learning", false)).isFalse();
    assertThat(leadsWithText("voice", true)).isFalse();
  }

  private static boolean leadsWithText(String section, boolean optional) {
    SectionEditor.Answer drafted =
        new SectionEditor.Answer("summary", "Summary", "", optional, "A fall.", false);
    SectionEditor.Open open =
        new SectionEditor.Open(section, "", "", "", 0, true, false, List.of(), List.of(drafted));
    return new SectionEditor("", OUTLINE, open, List.of(), Map.of()).leadsWithText();
  }

  @Test
  void opens_the_preview_once_no_section_is_left() {
    SectionEditor.Open last = new SectionEditor.Open("voice", "", "", "", 0, true, List.of());

    assertThat(
            new SectionEditor("", OUTLINE.subList(0, 3), last, List.of(), Map.of())
                .destination(SectionEditor.NEXT))
        .isEqualTo("?preview=true");
  }
}
