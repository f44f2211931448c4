package org.candour.web.assurance.learning;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.function.Function;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.imports.ImportSource;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.imports.ImportFlow;
import org.candour.web.common.imports.ImportPage;

/** Imports the participants of a course from a spreadsheet or Word table. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/participants/import")
public class ParticipantImportController extends AbstractPageController {
  private static final String TITLE = "Import participants";

  @Inject LearningService learningService;

  @GET
  public Response choose() {
    return withFlow(ImportFlow::start);
  }

  @POST
  @AcceptsFileUpload
  @MaxBodySize(ImportSource.MAX_REQUEST_BYTES)
  @Heavy
  public Response submit(FormData form) {
    return withFlow(
        flow ->
            flow.submit(
                form,
                UploadedFormFile.of(request),
                saved ->
                    PageResponses.redirectTo(
                        flow.wording().back(), FlashMessage.PARTICIPANTS_ADDED)));
  }

  private Response withFlow(Function<ImportFlow, Response> action) {
    CaseLearning learning =
        found(
            learningService
                .view(user(), reference)
                .filter(found -> found.review(review).isPresent()));
    CaseView view = learning.caseView();
    String tab = LearningUrls.tab(view.caller(), view.reference());
    ImportPage.Wording wording =
        new ImportPage.Wording(
            CaseHeader.name(view),
            TITLE,
            "Use your attendance list. It needs a column for each participant’s email address, and"
                + " can have their name, their manager’s address and whether they attended.",
            "Up to 300 participants.",
            "",
            "Save participants",
            LearningUrls.participantImport(view.caller(), view.reference(), review),
            tab);
    return learningService
        .participantImporter(learning, review)
        .map(
            importer ->
                action.apply(new ImportFlow(importer, wording, CaseHeader.subpage(view, TITLE))))
        .orElseGet(() -> FormFlow.unavailable(tab));
  }
}
