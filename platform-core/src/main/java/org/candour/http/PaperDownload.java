package org.candour.http;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import org.candour.document.pdf.DocxWriter;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.document.pdf.PdfPrinter;

/** Builds the HTTP response for a generated paper, as an uncached download. */
@ApplicationScoped
public class PaperDownload {
  private final PdfPrinter printer = new PdfPrinter();
  private final DocxWriter word = new DocxWriter();

  /** Returns the paper as a tagged PDF. */
  public Response pdf(GeneratedPaper paper) {
    return file(paper, "application/pdf", ".pdf", out -> printer.print(paper, out));
  }

  /** Returns the paper as a Word document for the user to finish. */
  public Response word(GeneratedPaper paper) {
    return file(paper, DocxWriter.TYPE, ".docx", out -> word.write(paper, out));
  }

  private static Response file(
      GeneratedPaper paper, String type, String extension, StreamingOutput content) {
    return Response.ok(content, type)
        .header(
            HttpHeaders.CONTENT_DISPOSITION,
            FileDownloadResponse.disposition(
                paper.title().replaceAll("[/\\\\: ]+", " ").strip() + extension))
        .header("X-Content-Type-Options", "nosniff")
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }
}
