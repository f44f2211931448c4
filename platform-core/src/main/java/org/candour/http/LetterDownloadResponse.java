package org.candour.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import org.candour.document.pdf.DocxWriter;
import org.candour.document.pdf.GeneratedPaper;

/**
 * Builds the HTTP response for a letter: an uncached download of a Word document for the user to
 * finish.
 */
public final class LetterDownloadResponse {
  private static final DocxWriter WORD = new DocxWriter();

  private LetterDownloadResponse() {}

  public static Response of(GeneratedPaper paper) {
    String name = paper.title().replaceAll("[/\\\\: ]+", " ").strip() + ".docx";
    return Response.ok((StreamingOutput) out -> WORD.write(paper, out), DocxWriter.TYPE)
        .header(HttpHeaders.CONTENT_DISPOSITION, FileDownloadResponse.disposition(name))
        .header("X-Content-Type-Options", "nosniff")
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }
}
