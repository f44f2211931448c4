package org.candour.web.cases.family;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.family.ChronologyDocuments;
import org.candour.application.common.store.ReadKind;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;

/** Downloads the merged chronology. */
@Path("p/{partnership}/cases/{reference}/chronology")
public class MergedChronologyDownload extends AbstractController {

  @GET
  @Path("word")
  @Heavy
  public Response word() {
    return DownloadResponses.word(open().paper());
  }

  @GET
  @Path("excel")
  @RateLimited(RateLimit.EXPORT)
  public Response excel() {
    return DownloadResponses.workbook(open().workbook());
  }

  private ChronologyDocuments open() {
    return ChronologyDocuments.of(openCase(ReadKind.PAPER));
  }
}
