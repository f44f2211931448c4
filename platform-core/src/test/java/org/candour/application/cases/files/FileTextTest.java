package org.candour.application.cases.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.document.read.text.SampleFiles.SECRET;

import org.candour.application.common.store.files.FileText;
import org.candour.document.read.inspect.TextInspector;
import org.candour.document.read.text.SampleFiles;
import org.junit.jupiter.api.Test;

class FileTextTest {
  private static FileText indexed(String type, byte[] file) {
    return FileText.parse(FileText.of(TextInspector.inspect(type, file)).joined());
  }

  @Test
  void a_document_that_is_only_a_picture_has_no_words_on_its_pages() {
    FileText text =
        indexed(
            FileKind.WORD.type(),
            SampleFiles.docx(
                "<w:p><w:r><w:drawing><anchor><align>center</align><pctWidth>0</pctWidth>"
                    + ("<docPr descr='" + SECRET + "'/></anchor></w:drawing></w:r></w:p>")));

    assertThat(text.onPages()).isEmpty();
    assertThat(text.elsewhere()).contains(SECRET).doesNotContain("center");
  }

  @Test
  void a_page_break_or_an_optional_hyphen_does_not_divide_the_text() {
    assertThat(indexed("text/plain", "Zoë\fHart\u00adwell".getBytes(UTF_8)))
        .isEqualTo(new FileText("Zoë\nHartwell", ""));
  }

  @Test
  void has_the_first_million_characters() {
    assertThat(indexed("text/plain", "ab ".repeat(400_000).getBytes(UTF_8)).onPages().length())
        .isEqualTo(1_000_000);
  }
}
