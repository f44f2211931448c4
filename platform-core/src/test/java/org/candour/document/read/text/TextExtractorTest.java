package org.candour.document.read.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.candour.document.read.text.SampleFiles.SECRET;
import static org.candour.document.read.text.SampleFiles.line;

import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.apache.poi.hslf.usermodel.HSLFSlideShow;
import org.apache.poi.xslf.usermodel.XMLSlideShow;
import org.candour.document.read.text.DocumentText.Feature;
import org.candour.document.read.text.TextExtractor.Limits;
import org.candour.document.worker.UnreadableFileException;
import org.candour.document.worker.UnreadableFileException.Reason;
import org.junit.jupiter.api.Test;

class TextExtractorTest {
  private static DocumentText read(byte[] file) throws UnreadableFileException {
    return TextExtractor.extract(file, "application/octet-stream", Limits.DEFAULT);
  }

  @Test
  void a_word_document_is_read_with_changes_accepted_and_without_what_it_hides() throws Exception {
    DocumentText text = read(SampleFiles.wordReturn());

    assertThat(text.blocks())
        .extracting(DocumentText.Block::text)
        .containsExactly(
            "Seen at school",
            "Informant: ████",
            "Known since 2019",
            "Date\tEvent\n3 May\tHome visit",
            "room 1\n5 children");
    assertThat(text.features())
        .containsExactlyInAnyOrder(
            Feature.TRACKED_CHANGES, Feature.COMMENTS, Feature.BLACKED_OUT, Feature.UNSEEN_TEXT);
  }

  @Test
  void opendocument_and_rich_text_are_read_without_what_they_hide() throws Exception {
    for (byte[] file : List.of(SampleFiles.odtReturn(), SampleFiles.rtfReturn())) {
      DocumentText text = read(file);
      assertThat(text.plainText())
          .contains("Seen at school")
          .containsPattern("3 May\\W+Home visit")
          .doesNotContain(SECRET);
      assertThat(text.features()).contains(Feature.TRACKED_CHANGES);
    }
  }

  @Test
  void hidden_slides_and_shapes_beside_a_slide_are_left_out() throws Exception {
    for (byte[] file :
        List.of(SampleFiles.slides(new XMLSlideShow()), SampleFiles.slides(new HSLFSlideShow()))) {
      assertThat(read(file).plainText()).isEqualTo("Slide 1\nHome visit");
    }
  }

  @Test
  void an_email_gives_its_headers_its_displayed_body_and_its_attachments() throws Exception {
    byte[] attached = SampleFiles.wordReturn();
    DocumentText eml =
        TextExtractor.extract(
            SampleFiles.eml("Return.docx", attached), "message/rfc822", Limits.DEFAULT);

    assertThat(eml.plainText()).contains("Sent: 4 May 2026, 09:30");
    for (DocumentText text : List.of(eml, read(SampleFiles.msg("Return.docx", attached)))) {
      assertThat(text.plainText())
          .contains("From: Łukasz", "Subject: Our return", "Home visit", "Attachment: Return.docx")
          .doesNotContain(SECRET);
      assertThat(text.enclosures().get(0).content()).isEqualTo(attached);
    }
  }

  @Test
  void text_that_a_pdf_hides_is_left_out() throws Exception {
    for (var sample : SampleFiles.pdfsThatHideText().entrySet()) {
      assertThat(read(sample.getValue()).plainText()).as(sample.getKey()).isEqualTo("Summary");
    }
  }

  @Test
  void white_text_on_a_dark_box_and_the_recognised_text_of_a_scan_are_read() throws Exception {
    String scan =
        "q 595 0 0 400 0 0 cm BI /W 1 /H 1 /BPC 8 /CS /G ID A EI Q 3 Tr " + line("Scanned", 100);

    assertThat(
            read(SampleFiles.pdf("50 750 200 40 re f 1 g " + line("Title", 760) + scan))
                .plainText())
        .isEqualTo("Title\nScanned");
  }

  @Test
  void the_answers_in_a_pdf_form_are_read() throws Exception {
    assertThat(read(SampleFiles.pdfForm("Łukasz Ștefan")).plainText()).contains("Łukasz Ștefan");
  }

  @Test
  void plain_text_is_decoded_and_control_characters_separate_words() throws Exception {
    for (String charset : List.of("UTF-8", "UTF-16", "windows-1252")) {
      byte[] file = "Zoë’s room 1\u000b5\u0007children".getBytes(Charset.forName(charset));
      assertThat(TextExtractor.extract(file, "text/plain", Limits.DEFAULT).plainText())
          .isEqualTo("Zoë’s room 1\n5 children");
    }
  }

  @Test
  void reading_stops_at_either_limit_and_says_so() throws Exception {
    byte[] file = SampleFiles.docx(SampleFiles.paragraph("0123456789").repeat(1000));

    DocumentText cut = TextExtractor.extract(file, "", new Limits(25, Duration.ofMinutes(1)));
    DocumentText late = TextExtractor.extract(file, "", new Limits(100_000, Duration.ZERO));

    assertThat(cut.plainText()).isEqualTo("0123456789\n0123456789\n01234");
    assertThat(cut.features()).containsExactly(Feature.TRUNCATED);
    assertThat(late.features()).containsExactly(Feature.TRUNCATED);
  }

  @Test
  void a_damaged_or_unknown_file_is_reported() {
    assertThatThrownBy(() -> read(Arrays.copyOf(SampleFiles.wordReturn(), 300)))
        .hasFieldOrPropertyWithValue("reason", Reason.DAMAGED);
    assertThatThrownBy(() -> read("something else".getBytes(UTF_8)))
        .hasFieldOrPropertyWithValue("reason", Reason.UNSUPPORTED);
  }

  @Test
  void a_document_with_a_shape_in_front_of_its_text_gives_no_text_to_search() throws Exception {
    String vml =
        "<w:p><w:r><w:pict><v:rect style='position:absolute;z-index:%s' %s/></w:pict></w:r></w:p>";
    String text = SampleFiles.paragraph(SECRET);
    for (byte[] covered :
        List.of(
            SampleFiles.wordWithShape(false, "<wp:wrapNone/>", "<a:solidFill/>"),
            SampleFiles.wordWithShape(false, "<wp:wrapNone/>", ""),
            SampleFiles.wordWithShape(false, "<wp:wrapNone/>", "<a:noFill/><a:ln w='200000'/>"),
            SampleFiles.docx(text + vml.formatted(1, "fillcolor='black'")),
            SampleFiles.rtfWithShape())) {
      assertThat(read(covered).plainText()).isEmpty();
    }
    for (byte[] legible :
        List.of(
            SampleFiles.wordWithShape(true, "<wp:wrapNone/>", "<a:solidFill/>"),
            SampleFiles.wordWithShape(false, "<wp:wrapSquare/>", "<a:solidFill/>"),
            SampleFiles.wordWithShape(false, "<wp:wrapNone/>", "<a:noFill/>"),
            SampleFiles.docx(text + vml.formatted(-1, "")),
            SampleFiles.docx(text + vml.formatted(1, "filled='f'")))) {
      assertThat(read(legible).plainText()).isEqualTo(SECRET);
    }
  }

  @Test
  void only_the_text_under_a_shape_is_left_out_of_a_slide() throws Exception {
    for (byte[] file :
        List.of(
            SampleFiles.slideWithShape(new XMLSlideShow()),
            SampleFiles.slideWithShape(new HSLFSlideShow()))) {
      assertThat(read(file).plainText()).isEqualTo("Slide 1\nHome visit\n████");
    }
  }
}
