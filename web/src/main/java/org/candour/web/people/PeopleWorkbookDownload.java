package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.people.PeopleListChoices;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.document.write.xlsx.SpreadsheetDownload;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;

/** Downloads a blank list of people to fill in and import. */
@Path("p/{partnership}/people/workbook")
public class PeopleWorkbookDownload extends AbstractController {
  @Inject PeopleService peopleService;

  @GET
  @RateLimited(RateLimit.EXPORT)
  public Response download() {
    PeopleView view =
        found(peopleService.view(user(), Optional.empty()).filter(PeopleView::manages));
    return DownloadResponses.workbook(
        new SpreadsheetDownload("people", new PeopleWorkbook(PeopleListChoices.of(view))));
  }
}
