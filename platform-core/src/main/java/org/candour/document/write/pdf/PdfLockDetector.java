package org.candour.document.write.pdf;

import java.io.IOException;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdfparser.PDFParser;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;

/** Detects PDFs that need a password or certificate to open. */
public final class PdfLockDetector {
  private PdfLockDetector() {}

  /**
   * Returns whether the PDF is locked. Many encrypted PDFs open without a password, so this tries
   * to open it. It reads only the cross-reference table and does not report damage.
   */
  public static boolean isLocked(byte[] pdf) {
    try {
      new PDFParser(new RandomAccessReadBuffer(pdf)).parse(false).close();
      return false;
    } catch (InvalidPasswordException | LinkageError locked) {
      return true; // certificate encryption needs an optional library that is not bundled
    } catch (IOException | RuntimeException damaged) {
      return false;
    }
  }
}
