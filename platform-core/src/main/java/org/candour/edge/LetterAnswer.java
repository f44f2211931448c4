package org.candour.edge;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import org.candour.printing.WordWriter;
import org.candour.printing.WrittenPaper;

/**
 * Builds the HTTP response for a letter: an uncached download of a Word document for the user to
 * finish.
 */
public final class LetterAnswer {
  private static final WordWriter WORD = new WordWriter();

  private LetterAnswer() {}

  public static Response of(WrittenPaper paper) {
    String name = paper.title().replaceAll("[/\\\\: ]+", " ").strip() + ".docx";
    return Response.ok((StreamingOutput) out -> WORD.write(paper, out), WordWriter.TYPE)
        .header(HttpHeaders.CONTENT_DISPOSITION, FileAnswer.disposition(name))
        .header("X-Content-Type-Options", "nosniff")
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }
}
