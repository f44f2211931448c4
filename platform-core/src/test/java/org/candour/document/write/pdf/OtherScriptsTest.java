package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.awt.geom.Area;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.contentstream.operator.Operator;
import org.apache.pdfbox.cos.COSNumber;
import org.apache.pdfbox.pdfparser.PDFStreamParser;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.candour.document.write.drawing.ShapedText;
import org.candour.document.write.pdf.Booklet.Body;
import org.candour.document.write.pdf.Booklet.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Needs the fonts that {@code deploy/test} installs. */
@Tag("installed")
class OtherScriptsTest {
  private static final List<String> NAMES =
      List.of("عائشہ بی بی", "محمد عبد الله", "রহিমা খাতুন", "ਹਰਪ੍ਰੀਤ ਕੌਰ", "王芳");

  private static ShapedText shaped(String text) {
    return ShapedText.of(text).orElseThrow(() -> new AssertionError("No font for " + text));
  }

  @Test
  void names_are_printed_in_answers_tables_titles_and_the_contents() throws IOException {
    String all = "Łucja Żółć, Ștefan Țăran and " + String.join(" and ", NAMES);
    Passage table = new Passage.Table("People", List.of("Name"), List.of(List.of(all)));

    PrintedFile pack =
        PrintedFile.of(
            new Part("", all, "", new Body.Written(List.of(new Passage.Words(all), table)), 0));

    assertThat(pack.text())
        .contains("Łucja Żółć, Ștefan Țăran")
        .doesNotContain("#", "cannot be printed");
    assertThat(PdfChecker.findings(pack.pdf)).isEmpty();
  }

  @Test
  void a_right_to_left_name_is_one_image_so_that_its_words_keep_their_order() {
    String html =
        new OtherScripts(new Typeface()).replaceIn("<p title=\"王\">Mr محمد عبد الله, 3</p>");

    assertThat(html)
        .matches("<p title=\"王\">Mr <bdi[^>]*><img alt=\"محمد عبد الله\"[^>]*/></bdi>, 3</p>");
  }

  @Test
  void a_name_is_not_enlarged_to_fill_a_narrow_column() throws IOException {
    String name = "ليلى عبد الرحمن";
    Passage facts = new Passage.Facts(List.of(new Passage.Facts.Fact("Name", name)));
    PrintedFile pack =
        PrintedFile.of(
            new Part(
                "", "Names", "", new Body.Written(List.of(new Passage.Words(name), facts)), 0));

    List<Float> widths = new ArrayList<>();
    try (PDDocument document = Loader.loadPDF(pack.pdf)) {
      for (PDPage page : document.getPages()) {
        List<Object> tokens = new PDFStreamParser(page).parse();
        for (int at = 0; at < tokens.size(); at++) {
          // An image is drawn by "width 0 0 height x y cm /name Do".
          if (tokens.get(at) instanceof Operator operator && operator.getName().equals("Do")) {
            widths.add(((COSNumber) tokens.get(at - 8)).floatValue());
          }
        }
      }
    }
    assertThat(widths).hasSize(2);
    assertThat(widths.get(1)).isCloseTo(widths.get(0), withinPercentage(10));
  }

  @Test
  void arabic_letters_are_joined_and_run_from_the_right() {
    assertThat(shaped("ببب").width()).isLessThan(shaped("ب").width() * 2.2);

    ShapedText tallThenLow = shaped("ا ب");
    Area tall = new Area(tallThenLow.outline());
    double top = tall.getBounds2D().getMinY();
    tall.intersect(new Area(new Rectangle2D.Double(0, top, tallThenLow.width(), 3)));
    assertThat(tall.getBounds2D().getMinX()).isGreaterThan(tallThenLow.width() / 2);
  }

  @Test
  void bengali_consonants_form_a_conjunct() {
    assertThat(shaped("ক্ক").width()).isLessThan(shaped("ক").width() * 1.4);
  }
}
