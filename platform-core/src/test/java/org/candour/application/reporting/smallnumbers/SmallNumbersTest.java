package org.candour.application.reporting.smallnumbers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.reporting.smallnumbers.SmallNumbers.EXACT;
import static org.candour.application.reporting.smallnumbers.SmallNumbers.PROTECTED;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.learning.Theme;
import org.candour.domain.learning.Themes;
import org.candour.engine.Northshire;
import org.junit.jupiter.api.Test;

class SmallNumbersTest {

  @Test
  void small_counts_are_exact_only_for_a_reader_of_every_case() {
    assertThat(EXACT.count(3).text()).isEqualTo("3");
    assertThat(LongStream.of(0, 1, 4, 5).mapToObj(count -> PROTECTED.count(count).text()))
        .containsExactly("0", "fewer than 5", "fewer than 5", "5");
  }

  @Test
  void a_total_does_not_reveal_a_small_count() {
    assertThat(texts(PROTECTED.breakdown(List.of(1L, 20L, 7L, 0L))))
        .containsExactly("withheld", "20", "withheld", "0");
    assertThat(texts(PROTECTED.breakdown(List.of(1L, 1L, 9L, 20L))))
        .containsExactly("withheld", "withheld", "withheld", "20");
  }

  @Test
  void a_small_total_has_no_breakdown() {
    assertThat(PROTECTED.breakdown(List.of(0L, 3L, 0L))).hasSize(3).allMatch(Count::withheld);
  }

  @Test
  void a_theme_is_protected_unless_it_is_known_to_be_about_practice() {
    assertThat(List.of(Themes.DEFAULT.get("recording"), theme("handovers", "recording")))
        .map(PROTECTED::forTheme)
        .containsOnly(EXACT);
    assertThat(
            List.of(
                Themes.DEFAULT.get("babies"),
                Themes.DEFAULT.get("unknown"),
                theme("county-lines", "exploitation"),
                theme("neglect", "recording")))
        .map(PROTECTED::forTheme)
        .containsOnly(PROTECTED);
  }

  @Test
  void an_answer_in_a_case_is_protected_even_if_it_is_not_marked_as_personal() {
    Field question = new Field("age", "Age", Optional.empty(), FieldKind.CHOICE, List.of(), false);
    assertThat(PROTECTED.forAnswers(Northshire.FIRST.caseTypes().get(0), question))
        .isEqualTo(PROTECTED);
  }

  private static Theme theme(String id, String countsAs) {
    return new Theme(id, id, false, false, Optional.of(countsAs));
  }

  private static List<String> texts(List<Count> counts) {
    return counts.stream().map(Count::text).toList();
  }
}
