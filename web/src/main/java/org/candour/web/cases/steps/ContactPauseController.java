package org.candour.web.cases.steps;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ContactCommand;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.FormData;

/** Records, changes or ends a request not to approach the family. */
@Path("p/{partnership}/cases/{reference}/pause")
public class ContactPauseController extends AbstractTaskController {

  @GET
  public Response form() {
    return new ContactPauseForm(openToChange()).flow().show();
  }

  @POST
  public Response save(FormData sent) {
    CaseView view = openToChange();
    return thenNextTask(
        () ->
            new ContactPauseForm(view)
                .flow()
                .save(
                    sent,
                    (data, options) ->
                        caseService.execute(
                            user(), reference, ContactPauseForm.command(data), options),
                    CaseHeader.url(view),
                    FlashMessage.RECORDED));
  }

  @GET
  @Path("end")
  public Response endForm() {
    return new ContactPauseForm(openToChange()).endFlow().show();
  }

  @POST
  @Path("end")
  public Response end(FormData data) {
    CaseView view = openToChange();
    return thenNextTask(
        () ->
            new ContactPauseForm(view)
                .endFlow()
                .submit(
                    data,
                    onCase(ContactCommand.ResumeContact::new),
                    CaseHeader.url(view),
                    FlashMessage.RECORDED));
  }

  private CaseView openToChange() {
    CaseView view = openCase();
    require(view.canRecordProceedings());
    return view;
  }
}
