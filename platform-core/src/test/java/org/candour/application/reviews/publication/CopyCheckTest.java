package org.candour.application.reviews.publication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.document.read.text.SampleFiles.SECRET;
import static org.candour.document.read.text.SampleFiles.run;

import org.candour.document.read.compare.WordComparison;
import org.candour.document.read.text.SampleFiles;
import org.candour.document.read.upload.UploadReader;
import org.candour.document.worker.FileContent;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A PDF copy of a Word file that has a tracked deletion and a comment")
class CopyCheckTest {
  private static final String DOCX =
      "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

  /** The sample's comment says {@link SampleFiles#SECRET}. */
  private static final byte[] REPORT =
      SampleFiles.docx(
          "<w:p>"
              + run("", "She was ")
              + "<w:del w:id='1' w:author='A' w:date='2026-01-01T00:00:00Z'>"
              + "<w:r><w:delText xml:space='preserve'>never </w:delText></w:r></w:del>"
              + run("", "seen at school.")
              + "<w:r><w:commentReference w:id='0'/></w:r></w:p>");

  private static CopyCheck comparedWith(String copy) throws Exception {
    return CopyCheck.of(
        UploadReader.UNOWNED,
        FileContent.of(REPORT),
        DOCX,
        FileContent.of(SampleFiles.pdf(SampleFiles.line(copy, 700))));
  }

  @Test
  void matches_without_them() throws Exception {
    assertThat(comparedWith("She was seen at school.")).matches(CopyCheck::matches);
  }

  @Test
  void differs_if_it_prints_them() throws Exception {
    assertThat(comparedWith("She was never seen at school. " + SECRET).differences())
        .extracting(WordComparison.Difference::copy)
        .containsExactly("never", SECRET);
  }
}
