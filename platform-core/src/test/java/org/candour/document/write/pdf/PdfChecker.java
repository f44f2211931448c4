package org.candour.document.write.pdf;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.verapdf.core.VeraPDFException;
import org.verapdf.gf.foundry.VeraGreenfieldFoundryProvider;
import org.verapdf.pdfa.Foundries;
import org.verapdf.pdfa.PDFAParser;
import org.verapdf.pdfa.PDFAValidator;
import org.verapdf.pdfa.VeraPDFFoundry;
import org.verapdf.pdfa.flavours.PDFAFlavour;

/**
 * Checks a PDF against the machine-checkable rules of PDF/UA-1, the standard for accessible PDFs,
 * using veraPDF.
 */
public final class PdfChecker {
  static {
    VeraGreenfieldFoundryProvider.initialise();
  }

  private PdfChecker() {}

  /** Returns the clause and message of each violated rule. */
  public static List<String> findings(byte[] pdf) throws IOException {
    try (VeraPDFFoundry vera = Foundries.defaultInstance();
        PDFAParser parser = vera.createParser(new ByteArrayInputStream(pdf), PDFAFlavour.PDFUA_1);
        PDFAValidator checker = vera.createValidator(PDFAFlavour.PDFUA_1, false)) {
      return checker.validate(parser).getTestAssertions().stream()
          .map(assertion -> assertion.getRuleId().getClause() + ": " + assertion.getMessage())
          .distinct()
          .sorted()
          .toList();
    } catch (VeraPDFException e) {
      throw new IOException(e);
    }
  }
}
