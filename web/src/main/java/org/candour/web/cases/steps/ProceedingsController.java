package org.candour.web.cases.steps;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ProceedingsCommand;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.ProceedingsEvent.ProceedingsUpdated;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ContactPauseWarning;
import org.candour.web.cases.overview.ProceedingsCard;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Adds the business unit's update on parallel proceedings. */
@Path("p/{partnership}/cases/{reference}/proceedings")
public class ProceedingsController extends AbstractPageController {
  private static final Control<String> TITLE =
      Control.text(ProceedingsUpdated.NAME, "The name of the proceedings", FieldKind.LONGEST_TEXT)
          .required("Enter which proceedings these are");
  private static final Control<String> POSITION =
      Control.narrative(ProceedingsUpdated.POSITION, "How they stand")
          .required("Enter how the proceedings stand");
  private static final Control<String> CONTACT =
      Control.text(ProceedingsUpdated.CONTACT, "Who to contact", FieldKind.LONGEST_TEXT);
  private static final Control<String> TELEPHONE =
      Control.text(ProceedingsUpdated.TELEPHONE, "The telephone number", FieldKind.LONGEST_TEXT);

  public record View(FormFrame frame, List<ProceedingsCard.Line> earlier, String pauseHref) {}

  @GET
  public Response form() {
    return flow(openCase()).show();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(FormData data) {
    CaseView view = openCase();
    return flow(view)
        .submit(data, onCase(() -> command(data)), CaseHeader.url(view), FlashMessage.RECORDED);
  }

  static ProceedingsCommand command(FormData data) {
    return new ProceedingsCommand.UpdateProceedings(
        TITLE.get(data), POSITION.get(data), CONTACT.find(data), TELEPHONE.find(data));
  }

  static FormFlow flow(CaseView view) {
    require(view.canRecordProceedings());
    String heading = "Update parallel proceedings";
    ProceedingsCard card = ProceedingsCard.of(view);
    View page =
        new View(
            new FormFrame(CaseHeader.name(view), heading, card.href(), CaseHeader.url(view)),
            card.lines(),
            view.contactPause().isEmpty() ? ContactPauseWarning.url(view) : "");
    return FormFlow.of("cases/proceedings.vm", CaseHeader.subpage(view, heading), form -> page)
        .controls(TITLE, POSITION, CONTACT, TELEPHONE);
  }
}
