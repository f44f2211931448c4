package org.candour.application.common.sections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.sections.ReportText.Format;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Items.Item;
import org.candour.domain.form.Markup;
import org.candour.engine.matching.ApparentText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReportTextTest {

  private static final List<String> PIECES =
      List.of(
          "\n",
          "\n",
          "\n",
          "\n\n",
          " ",
          "    ",
          "\t",
          "a",
          "Bé",
          "7",
          "1. ",
          "03) ",
          "- ",
          "* ",
          "• ",
          "#",
          "## ",
          "|",
          " | ",
          "\n|-|-|\n",
          "---",
          "===",
          "\\",
          "[x]: y",
          "![a](b)",
          "<i>",
          "&amp;",
          "```",
          "> ",
          ":",
          "**");

  private static List<Passage> typed(String text) {
    return ReportText.entered(text, Format.MARKDOWN).passages();
  }

  private static Item item(String number, String text, Item... children) {
    return new Item(number, text, List.of(children));
  }

  private static Stream<String> generated() {
    Random random = new Random(1);
    return Stream.generate(
            () ->
                random
                    .ints(1 + random.nextInt(20), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining()))
        .limit(1500);
  }

  private static String letters(String text) {
    return text.replaceAll("[^\\p{L}\\p{N}]", "");
  }

  @ParameterizedTest
  @EnumSource
  void loses_no_letter_or_digit(Format format) {
    generated()
        .forEach(
            text ->
                assertThat(letters(ReportText.entered(text, format).asPlain()))
                    .as(text)
                    .isEqualTo(letters(text)));
  }

  @Test
  void prints_every_character_of_plain_text_that_is_opened_as_markdown() {
    generated()
        .forEach(
            text ->
                assertThat(
                        ReportText.markdown(ReportText.plain(text).asMarkdown())
                            .asPlain()
                            .replaceAll("\\s", ""))
                    .as(text)
                    .isEqualTo(text.replaceAll("\\s", "")));
  }

  @Test
  void finds_no_markup_in_plain_text() {
    assertThat(ReportText.entered("Why?\n- a\n•\tb\n•\tc\n\n## d\\.", Format.PLAIN).passages())
        .containsExactly(new Passage.Answer("Why?", "- a\n• b\n• c"), new Passage.Words("## d\\."));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "J*** S****",
        "<script>a()</script>",
        "![a](https://example.org/a.png)",
        "[1]: notes",
        "> 5 `visits` &amp;",
        "Total\n---",
        "Total\n===",
        "***",
        "2024.",
        "We agreed:\nto meet"
      })
  void prints_other_syntax_as_typed(String text) {
    assertThat(typed(text)).containsExactly(new Passage.Words(text));
  }

  @Test
  void keeps_the_numbers_of_a_list() {
    assertThat(typed("3.\ta\n7.\tb"))
        .containsExactly(new Passage.Items(List.of(item("3.", "a"), item("7.", "b"))));
  }

  @Test
  void makes_a_list_of_words_bullets() {
    assertThat(
            typed("We agreed to\r\n\uF0B7\taudit\r\no\twards\r\n\uF0A7\ttrain\r\n• meet\r\nDone."))
        .containsExactly(
            new Passage.Words("We agreed to"),
            new Passage.Items(
                List.of(item("", "audit", item("", "wards")), item("", "train"), item("", "meet"))),
            new Passage.Words("Done."));
  }

  @Test
  void converts_a_symbol_only_if_its_font_is_clear() {
    assertThat(ReportText.entered("\uF0B7\t\uF0B3 5\n\uF0A7\t\uF0FC \uF06D", Format.PLAIN))
        .isEqualTo(ReportText.plain("• ≥ 5\n▪ ✓ \uF06D"));
  }

  @ParameterizedTest
  @EnumSource
  void makes_a_table_of_tabs_with_its_empty_cells(Format format) {
    assertThat(ReportText.entered("\tYes\tNo\r\nHealth\t\t30\r\nA|B\t12\t", format).passages())
        .containsExactly(
            new Passage.Table(
                "",
                List.of("", "Yes", "No"),
                List.of(List.of("Health", "", "30"), List.of("A|B", "12", ""))));
  }

  @Test
  void keeps_cells_beyond_the_last_heading() {
    assertThat(((Passage.Table) typed("|a|\n|-|\n" + "|b".repeat(40)).get(0)).rows())
        .containsExactly(Collections.nCopies(40, "b"));
  }

  @Test
  void reads_the_deepest_list_and_largest_table_that_fit_in_a_section() {
    for (String text :
        List.of("- ".repeat(9000) + "a", "a" + "\ta".repeat(3000) + "\nb\t".repeat(3000))) {
      assertThat(letters(ReportText.entered(text, Format.MARKDOWN).asPlain()))
          .isEqualTo(letters(text));
    }
  }

  @Test
  void hides_no_quotation_or_detail_behind_its_markup() {
    String quoted = "Seen twice:\n1. at home \n  - alone\n\n\n• at school";
    String saved =
        ReportText.entered(ReportText.plain("“" + quoted + "”").asMarkdown(), Format.MARKDOWN)
            .source();

    assertThat(
            Markup.replace(
                saved, Pattern.compile(Markup.withoutLayout(quoted), Pattern.LITERAL), "[gone]"))
        .isEqualTo("## “[gone]”");
    assertThat(new ApparentText("sam\\_reed@example\\.org").text())
        .isEqualTo("sam_reed@example.org");
  }
}
