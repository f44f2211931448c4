package org.candour.application.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.document.write.pdf.Passage;
import org.junit.jupiter.api.Test;

class AnswerPassagesTest {
  @Test
  void a_table_keeps_its_empty_cells_and_a_row_that_does_not_fit_stays_text() {
    assertThat(
            AnswerPassages.of(
                "Visits", "Two\n\n| A\\|B | Missed |\n| --- | --- |\n|  | X |\n| a | b | c |"))
        .containsExactly(
            new Passage.Answer("Visits", "Two"),
            new Passage.Table("", List.of("A|B", "Missed"), List.of(List.of("", "X"))),
            new Passage.Words("| a | b | c |"));
  }

  @Test
  void other_text_is_unchanged() {
    String text = "# J***\n| a | b |\n| c | d |\n";
    assertThat(AnswerPassages.of("Who", text)).containsExactly(new Passage.Answer("Who", text));
  }
}
