package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.document.read.text.SampleFiles.SECRET;
import static org.candour.document.read.text.SampleFiles.line;
import static org.candour.document.read.text.SampleFiles.pdf;
import static org.candour.document.read.text.SampleFiles.stream;
import static org.candour.document.write.pdf.PrintedFile.attached;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.candour.document.read.text.SampleFiles;
import org.candour.document.write.pdf.Booklet.UnprintableReason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
class AttachedPdfTest {
  /** Allows for scaling. A line of text that appears or disappears differs by more. */
  private static final double TOLERANCE = 14;

  /** One each of covering, colouring, cropping and layers. Each takes a second to render. */
  private static final List<String> SAMPLE =
      List.of("a box drawn over it", "white on white", "a crop box", "a hidden layer");

  static Stream<String> waysToHide() {
    return Boolean.getBoolean("candour.test.whole")
        ? SampleFiles.pdfsThatHideText().keySet().stream().sorted()
        : SAMPLE.stream();
  }

  @ParameterizedTest
  @MethodSource("waysToHide")
  void a_page_looks_as_it_does_in_a_reader_and_hidden_text_is_not_in_the_pack(String way)
      throws IOException {
    byte[] file = SampleFiles.pdfsThatHideText().get(way);
    BufferedImage original = PrintedFile.render(file, 1, 1);

    PrintedFile pack = PrintedFile.of(attached(file));

    BufferedImage packed = pack.attachedArea(3, original.getWidth(), original.getHeight());
    assertThat(PrintedFile.difference(original, packed)).isLessThan(TOLERANCE);
    assertThat(pack.text() + pack.streams()).doesNotContain(SECRET);
    assertThat(pack.place().remarks()).isEmpty();
  }

  @Test
  void the_comparison_notices_a_name_that_appears() throws IOException {
    BufferedImage without = PrintedFile.render(pdf(line("Summary", 760)), 1, 1);
    PrintedFile with = PrintedFile.of(attached(pdf(line("Summary", 760) + line(SECRET, 600))));

    assertThat(PrintedFile.difference(without, with.attachedArea(3, 595, 842)))
        .isGreaterThan(TOLERANCE);
    assertThat(with.text()).as("a page that hides nothing keeps its text").contains(SECRET);
    assertThat(with.streams()).contains(SECRET);
  }

  @Test
  void hidden_text_does_not_travel_in_resources_shared_with_another_page() throws IOException {
    byte[] covered =
        pdf(
            line("Summary", 760) + "/X Do 50 590 200 40 re f",
            "",
            "/XObject << /X 6 0 R >>",
            "",
            stream("/Type /XObject /Subtype /Form /BBox [0 0 595 842]", line(SECRET, 600)));
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (PDDocument document = Loader.loadPDF(covered)) {
      PDPage plain = new PDPage();
      plain.setResources(document.getPage(0).getResources());
      byte[] content = line("Appendix", 700).getBytes(StandardCharsets.US_ASCII);
      plain.setContents(new PDStream(document, new ByteArrayInputStream(content)));
      document.addPage(plain);
      document.save(file);
    }

    assertThat(PrintedFile.of(attached(file.toByteArray())).streams())
        .contains("Appendix")
        .doesNotContain(SECRET);
  }

  @Test
  void the_recognised_text_of_a_scan_is_left_out_because_it_may_name_what_was_blacked_out()
      throws IOException {
    String scan = "q 595 0 0 842 0 0 cm BI /W 1 /H 1 /BPC 8 /CS /G ID A EI Q 3 Tr ";

    PrintedFile pack = PrintedFile.of(attached(pdf(scan + line(SECRET, 600))));

    assertThat(pack.streams()).doesNotContain(SECRET);
    assertThat(pack.image(3).getRGB(300, 400) & 0xff).isLessThan(100);
  }

  @Test
  void text_marked_for_redaction_is_covered_and_the_pack_says_so() throws IOException {
    String mark = "<< /Type /Annot /Subtype /Redact /Rect [50 590 250 630] >>";

    PrintedFile pack =
        PrintedFile.of(attached(pdf(line(SECRET, 600), "/Annots [6 0 R]", "", "", mark)));

    assertThat(pack.streams()).doesNotContain(SECRET);
    assertThat(pack.place().remarks()).containsExactly(Remark.MARKS);
  }

  @Test
  void a_text_box_without_an_appearance_is_printed_and_a_comment_is_pointed_out()
      throws IOException {
    String mark = "<< /Type /Annot /Rect [50 590 350 630] /DA (/Helv 12 Tf 0 g) /Subtype ";
    byte[] file =
        pdf(
            line("Summary", 760),
            "/Annots [6 0 R 7 0 R]",
            "",
            "",
            mark + "/FreeText /Contents (Typed on top) >>",
            "<< /Type /Annot /Subtype /Text /Rect [400 400 420 420] /Contents (" + SECRET + ") >>");

    PrintedFile pack = PrintedFile.of(attached(file));

    assertThat(pack.text(pack.place()))
        .contains("Typed on top", "Its comments are not printed.")
        .doesNotContain(SECRET);
  }

  @Test
  void an_answer_in_a_form_is_printed_or_said_to_be_missing() throws IOException {
    PrintedFile pack =
        PrintedFile.of(
            attached(SampleFiles.pdfForm("Łukasz Ștefănescu")),
            attached(SampleFiles.pdfForm("عائشہ")),
            attached(SampleFiles.pdfForm("王芳")));

    assertThat(pack.text(pack.place())).contains("Łukasz Ștefănescu");
    assertThat(pack.place().remarks()).isEmpty();
    assertThat(pack.places.subList(1, 3))
        .allSatisfy(place -> assertThat(place.remarks()).containsExactly(Remark.FORM_ANSWERS));
  }

  @Test
  void a_page_that_only_stands_in_for_a_form_or_a_portfolio_is_not_printed() throws IOException {
    for (String catalog :
        List.of(
            "/AcroForm << /Fields [] /XFA 6 0 R >>", "/NeedsRendering true", "/Collection << >>")) {
      byte[] file = pdf(line("Use another reader", 760), "", "", catalog, stream("", "<xdp/>"));

      assertThat(PrintedFile.of(attached(file)).place().unfit())
          .contains(UnprintableReason.INTERACTIVE);
    }
  }

  @Test
  @Tag("long")
  void a_file_that_exhausts_a_worker_is_listed_and_the_next_is_printed() throws IOException {
    PrintedFile pack =
        PrintedFile.of(
            PrintedFile.attached(SampleFiles.pdfThatExhaustsMemory()),
            PrintedFile.attached(SampleFiles.pdf(SampleFiles.line("School notes", 700))));

    assertThat(pack.place().unfit()).contains(Booklet.UnprintableReason.LARGE);
    assertThat(pack.text(pack.places.get(1))).contains("School notes");
  }
}
