package org.candour.edge;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import org.candour.printing.Printer;
import org.candour.printing.WordWriter;
import org.candour.printing.WrittenPaper;

/** Builds the HTTP response for a generated paper, as an uncached download. */
@ApplicationScoped
public class PaperAnswer {
  private final Printer printer = new Printer();
  private final WordWriter word = new WordWriter();

  /** Returns the paper as a tagged PDF. */
  public Response pdf(WrittenPaper paper) {
    return file(paper, "application/pdf", ".pdf", out -> printer.print(paper, out));
  }

  /** Returns the paper as a Word document for the user to finish. */
  public Response word(WrittenPaper paper) {
    return file(paper, WordWriter.TYPE, ".docx", out -> word.write(paper, out));
  }

  private static Response file(
      WrittenPaper paper, String type, String ending, StreamingOutput content) {
    return Response.ok(content, type)
        .header(
            HttpHeaders.CONTENT_DISPOSITION,
            FileAnswer.disposition(paper.title().replaceAll("[/\\\\: ]+", " ").strip() + ending))
        .header("X-Content-Type-Options", "nosniff")
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }
}
