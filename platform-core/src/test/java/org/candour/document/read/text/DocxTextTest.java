package org.candour.document.read.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import org.candour.document.read.table.TableSamples;
import org.candour.document.worker.UnreadableFileException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DocxTextTest {
  private static final String STYLES =
      """
   <styles><style styleId='Hidden'><rPr><vanish/></rPr></style>
   <style><name val='No id'/><rPr><sz val='2'/></rPr></style>
   <style styleId='Heir'><basedOn val='Hidden'/></style>
   <style styleId='Loop'><basedOn val='Loop'/><rPr><novel/></rPr></style>
   <style styleId='Banner'><pPr><shd fill='002060'/></pPr><rPr><color val='FFFFFF'/></rPr></style>
   <style styleId='Grid'><tblStylePr type='lastRow'><tcPr><shd fill='000000'/></tcPr></tblStylePr></style>
   </styles>""";

  private static DocumentText read(String content) throws UnreadableFileException {
    Map<String, String> parts =
        TableSamples.openXml(TableSamples.WORD, "<document>" + content + "</document>");
    Map<String, String> related =
        Map.of(
            "styles",
            STYLES,
            "theme",
            "<theme><clrScheme><dk1><sysClr lastClr='000000'/></dk1><lt1><srgbClr val='FFFFFF'/></lt1></clrScheme></theme>",
            "settings",
            "<settings><displayBackgroundShape/></settings>",
            "header",
            "<hdr>" + line("Header") + "</hdr>",
            "footnotes",
            "<footnotes><footnote id='1'>" + line("Note") + "</footnote></footnotes>");
    related.forEach((kind, xml) -> parts.put("content/" + kind + ".xml", xml));
    parts.put(
        "content/_rels/main.xml.rels",
        related.keySet().stream()
            .map(kind -> SampleFiles.relationship(kind, kind + ".xml", ""))
            .collect(Collectors.joining("", "<Relationships>", "</Relationships>")));
    return TextExtractor.extract(TableSamples.zip(parts), "", TextExtractor.Limits.DEFAULT);
  }

  private static String line(String words) {
    return "<p><r><t>" + words + "</t></r></p>";
  }

  private static String shape(String style) {
    return "<p><r><pict><rect fillcolor='black' style='position:absolute;width:50pt;"
        + style
        + "'/></pict></r></p>";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
   <pStyle val='Heir'/>   | <b/>                                        | ""   | true
   <pStyle val='Heir'/>   | <rStyle val='Hidden'/>                      | ""   | true
   <pStyle val='Heir'/>   | <vanish val='0'/>                           | 9    | false
   <pStyle val='Banner'/> | <b/>                                        | 9    | false
   <pStyle val='Banner'/> | <highlight val='white'/>                    | ""   | true
   <pStyle val='Loop'/>   | <b/>                                        | 9    | true
   <shd fill='000000'/>   | <b/>                                        | 9    | false
   <shd val='pct95'/>     | <color themeColor='text1'/>                 | ████ | true
   <ind left='-9000'/>    | <b/>                                        | ""   | true
   <keepNext/>            | <color themeColor='background1'/>           | ""   | true
   <keepNext/>            | <color themeColor='text1' themeTint='05'/>  | ""   | true
   <keepNext/>            | <color themeColor='light1' themeShade='80'/>| 9    | false
   <keepNext/>            | <textFill><noFill/></textFill>              | ""   | true
   <keepNext/>            | <sz val='2'/>                               | ""   | true
   <keepNext/>            | <w val='5'/>                                | ""   | true
   <keepNext/>            | <vertAlign val='superscript'/>              | ⁹    | false
   """)
  void resolves_formatting(String paragraph, String run, String seen, boolean remarked)
      throws Exception {
    DocumentText.Block block =
        read("<p><pPr>" + paragraph + "</pPr><r><rPr>" + run + "</rPr><t>9</t></r></p>")
            .blocks()
            .get(0);

    assertThat(block.text()).isEqualTo(seen);
    assertThat(block.remarks()).hasSize(remarked ? 1 : 0);
  }

  @Test
  void takes_the_paper_from_table_styles_and_the_page() throws Exception {
    String black = "<p><r><rPr><color val='000000'/></rPr><t>Seen</t></r></p>";

    assertThat(
            read("<tbl><tblPr><tblStyle val='Grid'/><tblLook val='0040'/></tblPr>"
                    + ("<tr><tc>" + black + "</tc></tr>").repeat(2)
                    + "</tbl>")
                .plainText())
        .isEqualTo("Seen\n████");
    assertThat(read("<background color='000000'/>" + black).plainText()).isEqualTo("████");
  }

  @Test
  void remarks_on_what_it_does_not_read() throws Exception {
    assertThat(read("<p><oMath/></p><p><r><novel/></r></p><altChunk/>").blocks())
        .flatExtracting(DocumentText.Block::remarks)
        .containsExactly(Remarks.EQUATION, Remarks.UNKNOWN_CONTENT, Remarks.EMBEDDED);
  }

  @Test
  void reads_only_the_headers_and_notes_that_are_shown() throws Exception {
    String section = "<sectPr><headerReference type='first' id='header'/>%s</sectPr>";

    assertThat(read(section.formatted("")).blocks()).isEmpty();
    assertThat(
            read("<p><r><footnoteReference id='1'/></r></p>" + section.formatted("<titlePg/>"))
                .plainText())
        .isEqualTo("Header\nNote");
  }

  @ParameterizedTest
  @CsvSource({
    "height:10pt,A B C",
    "height:20pt,A C",
    "height:20pt;z-index:-1,A C",
    "height:10pt;margin-top:-10pt,B C",
    "height:90pt;margin-left:200pt,A B C",
    "height:10pt;mso-position-vertical:center,''"
  })
  void a_shape_covers_only_what_it_can_reach(String style, String seen) throws Exception {
    assertThat(
            read(line("A") + shape(style) + line("B") + line("C")).plainText().replace('\n', ' '))
        .isEqualTo(seen);
  }

  @Test
  void a_shape_within_a_cell_leaves_the_others() throws Exception {
    assertThat(
            read("<tbl><tr><tc>"
                    + line("A")
                    + "</tc><tc><tcPr><tcW w='2000' type='dxa'/></tcPr>"
                    + shape("height:20pt")
                    + line("B")
                    + "</tc></tr></tbl>"
                    + line("C"))
                .plainText())
        .isEqualTo("A\nC");
  }

  @Test
  void reads_a_text_box_against_its_own_colour() throws Exception {
    assertThat(
            read("<p><r><pict><rect fillcolor='navy' style='position:absolute;height:20pt'><textbox><txbxContent><p><r><rPr><color val='FFFFFF'/></rPr><t>Signed</t></r></p></txbxContent></textbox></rect></pict></r></p>")
                .plainText())
        .isEqualTo("Signed");
  }

  @Test
  void keeps_a_value_under_its_heading_when_one_rows_border_was_moved() throws Exception {
    String wide = "<w:tc><w:tcPr><w:gridSpan w:val='2'/></w:tcPr>";
    byte[] file =
        SampleFiles.docx(
            SampleFiles.table(
                "<w:tr>"
                    + wide
                    + SampleFiles.paragraph("Attended")
                    + "</w:tc><w:tc>"
                    + SampleFiles.paragraph("Missed")
                    + "</w:tc></w:tr>"
                    + "<w:tr><w:tc><w:p/></w:tc>"
                    + wide
                    + SampleFiles.paragraph("X")
                    + "</w:tc></w:tr>"));

    assertThat(TextExtractor.extract(file, "", TextExtractor.Limits.DEFAULT).plainText())
        .contains("Attended\tMissed\n\tX");
  }
}
