package org.candour.deploy.crawl;

import java.util.List;
import java.util.Locale;

/** Writes a minimal PDF in plain ASCII, so that it can be sent as a string. Packs print PDFs. */
final class OnePagePdf {
  private OnePagePdf() {}

  /** Puts each word on a line of its own, so that none runs off the page. */
  static String saying(String text) {
    String content = "BT /F1 12 Tf 72 720 Td (" + text.replace(" ", ") Tj 0 -20 Td (") + ") Tj ET";
    List<String> objects =
        List.of(
            "<< /Type /Catalog /Pages 2 0 R >>",
            "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
            "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R"
                + " /Resources << /Font << /F1 5 0 R >> >> >>",
            "<< /Length " + content.length() + " >>\nstream\n" + content + "\nendstream",
            "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica >>");
    StringBuilder pdf = new StringBuilder("%PDF-1.4\n");
    StringBuilder offsets = new StringBuilder("xref\n0 6\n0000000000 65535 f \n");
    for (int i = 0; i < objects.size(); i++) {
      offsets.append(String.format(Locale.ROOT, "%010d 00000 n \n", pdf.length()));
      pdf.append(i + 1).append(" 0 obj\n").append(objects.get(i)).append("\nendobj\n");
    }
    int tableAt = pdf.length();
    pdf.append(offsets).append("trailer\n<< /Size 6 /Root 1 0 R >>\nstartxref\n");
    return pdf.append(tableAt).append("\n%%EOF\n").toString();
  }
}
