package org.candour.web.reporting.history;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.history.HistoryContents;
import org.candour.application.reporting.history.HistoryService;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FormData;
import org.candour.web.common.imports.ImportFlow;
import org.candour.web.common.imports.ImportPage;

/**
 * Imports past reviews, findings, recommendations or action plans from a spreadsheet or Word table.
 */
@Path("p/{partnership}/history/import/{contents}")
public class HistoryImportController extends AbstractPageController {
  private static final String WHICH_REVIEW =
      " A column can give the review’s reference, or you can select a review for each sheet.";

  @Inject HistoryService historyService;

  @PathParam("contents")
  String code = "";

  @GET
  public Response choose() {
    return flow(caller()).start();
  }

  @POST
  @AcceptsFileUpload
  @MaxBodySize(ImportSource.MAX_REQUEST_BYTES)
  @Heavy
  public Response submit(FormData form) {
    Caller caller = caller();
    return flow(caller).submit(form, UploadedFormFile.of(request), result -> saved(caller, result));
  }

  private static Response saved(Caller caller, ImportResult result) {
    List<String> lacking = HistoryService.lackingOwners(result);
    if (!lacking.isEmpty()) {
      return PageResponses.redirectTo(
          OpenActionsPage.url(caller, lacking), FlashMessage.HISTORY_NEEDS_OWNERS);
    }
    return HistoryService.trackedActions(result)
        ? PageResponses.redirectTo(OpenActionsPage.trackedUrl(caller), FlashMessage.HISTORY_TRACKED)
        : PageResponses.redirectTo(HistoryListPage.url(caller), FlashMessage.HISTORY_IMPORTED);
  }

  private ImportFlow flow(Caller caller) {
    HistoryContents contents = found(HistoryContents.of(code));
    String title = "Import " + contents.noun();
    String list = HistoryListPage.url(caller);
    return new ImportFlow(
        found(historyService.importer(caller.user(), contents)),
        new ImportPage.Wording(
            "",
            title,
            introduction(contents)
                + " To correct something, change it in your file and import the file again.",
            "Up to 5,000 rows.",
            "",
            "Save " + contents.noun(),
            list + "/import/" + contents.code(),
            list),
        HistoryListPage.subpage(caller, title));
  }

  private static String introduction(HistoryContents contents) {
    return switch (contents) {
      case REVIEWS ->
          "Use your own tracker, with a row for each review. It needs a reference and the date of referral, and can have"
              + " the type, outcome, later dates and themes. Do not import columns of names or dates of birth.";
      case FINDINGS ->
          "Use a table with a row for each finding. It can have themes, and say which are good practice."
              + WHICH_REVIEW;
      case RECOMMENDATIONS ->
          "Use a table with a row for each recommendation. If it has actions too, import it as an action plan."
              + WHICH_REVIEW;
      case ACTIONS ->
          "Use your own plan, with a row for each action. It can have recommendations, agencies, dates and effects. You say"
              + " what each status and fill colour means in each sheet. Open actions can become tasks for their owners."
              + " The plan can belong to a past review, a live case or no review."
              + WHICH_REVIEW;
    };
  }
}
