package org.candour.web.meetings.business;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.candour.application.meetings.business.BusinessView;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Adds an item of ordinary business to a meeting. */
@Path("p/{partnership}/meetings/{body}/{meeting}/add-item")
@Controller
@RequestScoped
public class AddItemController extends AbstractBusinessController {

  @GET
  public Response form() {
    return show(200, open(), FormData.empty(), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response add(FormData form) {
    BusinessView view = open();
    List<FieldError> errors = ItemFormPage.validate(view, form);
    return errors.isEmpty()
        ? execute(
            view,
            ItemFormPage.add(form),
            CommandOptionFields.options(form),
            meetingUrl(view),
            FlashMessage.ITEM_ADDED,
            (status, reasons) -> show(status, view, form, ItemFormPage.atFields(reasons)))
        : show(422, view, form, errors);
  }

  private Response show(int status, BusinessView view, FormData form, List<FieldError> errors) {
    if (!view.contributes()) {
      throw new NotFoundException();
    }
    return PageResponses.show(
        status,
        "meetings/business/form.vm",
        layout(view, "Add an item").failing(!errors.isEmpty()),
        new ItemFormPage(
            caption(view),
            "Add an item",
            meetingUrl(view),
            ItemFormPage.kinds(view.rules(), form),
            ItemFormPage.parts(view, form),
            true,
            form,
            UUID.randomUUID().toString(),
            ErrorSummary.of(errors)));
  }
}
