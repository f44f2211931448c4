package org.candour.web.common.sections;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractController;

/** Downloads a report for Word or as a PDF. */
public abstract class SectionedDownload extends AbstractController {

  /** Empty if there is no report that the user may read. */
  protected abstract Optional<GeneratedPaper> paper();

  @GET
  @Path("word")
  @Heavy
  public Response word() {
    return DownloadResponses.word(found(paper()));
  }

  @GET
  @Path("pdf")
  @Heavy
  public Response pdf() {
    return DownloadResponses.pdf(found(paper()));
  }
}
