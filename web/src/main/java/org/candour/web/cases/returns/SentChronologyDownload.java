package org.candour.web.cases.returns;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.common.store.ReadKind;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;

/** Downloads the chronology submitted with an entry as a workbook. */
@Path("p/{partnership}/cases/{reference}/history/{place: \\d{1,9}}/chronology/workbook")
public class SentChronologyDownload extends AbstractController {

  @GET
  @RateLimited(RateLimit.EXPORT)
  public Response workbook(@PathParam("place") long sequence) {
    CaseView view = openCase(ReadKind.HISTORY).withoutRestricted();
    return SentChronology.at(view, sequence)
        .filter(sentChronology -> view.toDeclare().isEmpty())
        .map(
            sentChronology ->
                ChronologyDownload.file(sentChronology.field(), sentChronology.entries()))
        .orElseGet(
            () -> PageResponses.redirectTo(CaseHeader.url(view.caller(), reference) + "/history"));
  }
}
