package org.candour.web.cases.steps;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Lets the user add to a case's known facts. Nothing is overwritten: each save appends a journal
 * entry.
 */
@Path("p/{partnership}/cases/{reference}/facts")
public class FactsController extends AbstractTaskController {

  /**
   * View model of the form.
   *
   * @param fingerprints those of the displayed values, used to detect concurrent edits
   * @param queriedDates the dates that the user is asked to confirm
   */
  public record View(
      String caseTitle,
      String action,
      String back,
      List<Question> questions,
      String fingerprints,
      String queriedDates) {}

  @GET
  public Response form() {
    CaseView view = openCase();
    return view.isLimited() // an asked agency gives what it knows in its return
        ? PageResponses.redirectTo(CaseHeader.url(view.caller(), reference))
        : new FactsForm(view, FormData.empty()).flow().show();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(FormData data) {
    CaseView view = openCase();
    FactsForm form = new FactsForm(view, data);
    if (form.hasConcurrentEdits()) {
      return form.showConflict();
    }
    return thenNextTask(
        () ->
            form.flow()
                .submit(
                    data,
                    onCase(form::command),
                    CaseHeader.url(view.caller(), reference),
                    FlashMessage.FACTS));
  }
}
