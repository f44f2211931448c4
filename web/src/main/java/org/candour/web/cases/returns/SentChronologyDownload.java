package org.candour.web.cases.returns;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.cases.CaseView;
import org.candour.application.common.store.ReadKind;
import org.candour.http.Heavy;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;

/**
 * Downloads the chronology submitted with an entry as a workbook. It renders no page, so it is not
 * an MVC controller.
 */
@Path("p/{partnership}/cases/{reference}/history/{place: \\d{1,9}}/chronology/workbook")
@RequestScoped
public class SentChronologyDownload {
  @Inject PageCallerResolver callers;

  @GET
  @Heavy
  public Response workbook(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @PathParam("place") long place,
      @Context SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, ReadKind.HISTORY, security);
    return SentChronology.at(view, place)
        .filter(sentChronology -> view.toDeclare().isEmpty())
        .map(
            sentChronology ->
                ChronologyDownload.file(sentChronology.field(), sentChronology.entries()))
        .orElseGet(
            () -> PageResponses.redirectTo(CaseHeader.url(view.caller(), reference) + "/history"));
  }
}
