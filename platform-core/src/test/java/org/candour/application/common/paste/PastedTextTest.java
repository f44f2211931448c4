package org.candour.application.common.paste;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.application.common.sections.SuggestedItems;
import org.candour.document.read.visible.VisibleText;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Text pasted from Word or Excel")
class PastedTextTest {

  private static String source(String html) {
    return PastedText.of(html).text().source();
  }

  private static String wordItem(int level, String font, String marker, String text) {
    return """
        <p class=MsoListParagraph style='mso-list:l0 level%d lfo1'><![if !supportLists]><span
        style='font-family:%s'><span style='mso-list:Ignore'>%s<span style='font:7.0pt "Times"'>&nbsp;
        </span></span></span><![endif]>%s<o:p></o:p></p>"""
        .formatted(level, font, marker, text);
  }

  @Test
  void keeps_subheadings_and_the_numbers_and_levels_of_lists_without_a_remark() {
    PastedText pasted =
        PastedText.of(
            "<h2>Plan</h2>"
                + wordItem(1, "Arial", "3.", "The hospital should:")
                + wordItem(2, "Arial", "a.", "audit")
                + wordItem(1, "Arial", "4.", "Schools")
                + wordItem(2, "Symbol", "·", "check")
                + "<p>- 5 is not an item</p><ol start=7><li><p>Police<ol type=i><li>ask</ol><li>GP</ol>");

    assertThat(pasted.text().source())
        .isEqualTo(
            """
            ## Plan

            3. The hospital should:
               a. audit
            4. Schools
               - check

            \\- 5 is not an item

            7. Police
               i. ask
            8. GP""");
    assertThat(pasted.remarks()).isEmpty();
    assertThat(SuggestedItems.in(pasted.text().asPlain()))
        .contains("The hospital should:\na. audit", "GP");
  }

  @Test
  void keeps_each_value_in_its_column() {
    PastedText pasted =
        PastedText.of(
            """
            <table><col span=3><col style='display:none'>
            <tr style='background:black'><td><p class=MsoNormal>Agency<td colspan=2 style='color:white'>Staff<td>Secret
            <tr><td rowspan=2>Health<td>&nbsp;<td>30
            <tr><td>5<td><table><tr><td>a<td>b<tr><td>c<td>d</table>
            <tr style='display:none'><td>Secret</table>""");

    assertThat(pasted.text().source())
        .isEqualTo(
            """
            | Agency | Staff |  |
            | --- | --- | --- |
            | Health |  | 30 |
            |  | 5 | a \\| b; c \\| d |""");
    assertThat(pasted.remarks())
        .contains(PastedTable.MERGED, PastedTable.NESTED, VisibleText.CONCEALED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<span style='display:none;mso-hide:all'>Secret</span>",
        "<span style='background:black;mso-highlight:black'>Secret</span>",
        "<span style='background-color:rgb(0, 0, 128)'><font color=navy>Secret</font></span>",
        "<p style='background:black'>Secret</p>",
        "<p class=MsoNormal><span style='background:black'>Secret</span></p>",
        "<div style='color:black'><p class=MsoNormal style='background:black'>Secret</div>",
        "<span style='color:#FFF'>Secret</span>",
        "<span style='font-size:1.0pt'>Secret</span>",
        "<style><!-- /* x */ @page {margin:0} .XL65 {color:white} span {color:black} --></style><span class=XL65>Secret</span>",
        "<s>Secret</s>",
        "<del>Secret</del>",
        "<span style='text-decoration:underline line-through'>Secret</span>",
        "<script>Secret()</script>",
        "<img src='/Secret.png' alt=Secret>",
        "<span style='mso-element:comment'>Secret</span>"
      })
  void leaves_out_what_is_not_plainly_there_and_says_so(String html) {
    PastedText pasted = PastedText.of("<p>Before " + html + " after");

    assertThat(pasted.text().source()).matches("Before\\s+(█+\\s+)?after");
    assertThat(pasted.remarks()).isNotEmpty();
  }

  @Test
  void keeps_the_meaning_of_symbols_and_names() {
    assertThat(
            source(
                "<b>Jay</b>den and K*** had 50 <span style='font-family:Symbol'>m</span>g, 10<sup>9</sup> &lt;b&gt;"))
        .matches("Jayden and K\\*{3} had 50 [µμ]g, 10⁹ <b>");
    assertThat(source("<table><tr><td>30</table>")).isEqualTo("30");
  }

  @Test
  void keeps_row_headings_totals_punctuation_and_the_numbers_after_a_struck_item() {
    assertThat(
            PastedText.of(
"""
<p>“Jo’s” – a\\*b… <br>next<ol><li>A<li><s>B</s><li>C<ul><li>D</ul>E<li value=9>F</ol>
<table><caption>Staff</caption><tr><th>Agency<tr><th>Health<td>3<tr><td>-<td>-
<tfoot><tr><td>Total<td>3</table>""")
                .text()
                .asPlain())
        .contains(
            "“Jo’s” – a\\*b…\nnext",
            "1. A\n3. C\n  • D",
            "E",
            "9. F",
            "Staff\n\nAgency\t\nHealth\t3\n-\t-\nTotal\t3");
  }

  @Test
  void is_refused_whole_if_it_is_too_large() {
    assertThat(source("<table><tr>" + "<td>x".repeat(40))).startsWith("| x ".repeat(40));
    assertThat(PastedText.of("<table><tr><td colspan=999 rowspan=999>x").remarks())
        .singleElement()
        .asString()
        .contains("too much");
    assertThat(source("<div>".repeat(2000) + "x")).isEmpty();
  }
}
