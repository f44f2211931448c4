package org.candour.document.read.inspect;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.apache.poi.hpsf.extractor.HPSFPropertiesExtractor;
import org.apache.poi.hwpf.HWPFDocument;

/** Reads a Word 97 to 2003 file. */
record OldWordReader(TextInspector text) {
  void read(byte[] content) throws IOException {
    try (HWPFDocument document = new HWPFDocument(new ByteArrayInputStream(content));
        HPSFPropertiesExtractor properties = new HPSFPropertiesExtractor(document)) {
      text.add(TextLocation.BODY, document.getRange().text());
      text.add(TextLocation.HEADER, document.getHeaderStoryRange().text());
      text.add(TextLocation.FOOTNOTE, document.getFootnoteRange().text());
      text.add(TextLocation.FOOTNOTE, document.getEndnoteRange().text());
      text.add(TextLocation.COMMENT, document.getCommentsRange().text());
      text.add(TextLocation.TEXT_BOX, document.getMainTextboxRange().text());
      text.add(TextLocation.PROPERTIES, properties.getText());
      text.addUnchecked(UncheckedKind.PARTLY_READ_FORMAT);
    }
  }
}
