package org.candour.web.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.cases.returns.ReturnView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;

/** Downloads a chronology as a workbook with its columns and current entries. */
@Path(
    "p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/return/{agency}/chronology/workbook")
public class ChronologyDownload extends AbstractController {
  @Inject ReturnService returnService;

  @GET
  @RateLimited(RateLimit.EXPORT)
  public Response workbook() {
    ReturnView view =
        found(returnService.view(user(), new ReturnLocator(reference, review, step, agency)));
    return DraftChronology.of(view)
        .map(draftChronology -> file(draftChronology.field(), draftChronology.wordedEntries()))
        .orElseGet(() -> PageResponses.redirectTo(ReturnPage.url(view)));
  }

  static Response file(Field field, List<Map<String, Value>> entries) {
    return DownloadResponses.workbook(new ChronologyWorkbookTemplate(field, entries).file());
  }
}
