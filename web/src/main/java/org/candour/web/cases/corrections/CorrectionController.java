package org.candour.web.cases.corrections;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Corrects one entry of a case in three stages: choose what was wrong, enter the new value, and
 * check both.
 */
@Path("p/{partnership}/cases/{reference}/history/{place: \\d{1,9}}/correct")
public class CorrectionController extends AbstractPageController {

  @PathParam("place")
  long sequence;

  @GET
  public Response form(
      @QueryParam("field") @DefaultValue("") String field,
      @QueryParam("asked") @DefaultValue("") String asked) {
    CorrectionForm form = form(FormData.empty().with("field", field)).prefilled();
    List<FieldError> errors =
        asked.isEmpty() ? List.of() : form.selection().error(form.formData()).stream().toList();
    return errors.isEmpty()
        ? form.flow().show(form.formData())
        : form.flow().reject(form.formData(), errors);
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    CorrectionForm form = form(data);
    return form.flow()
        .reloading(() -> form(data).flow())
        .submit(
            data,
            onCase(form::command),
            CaseHeader.url(form.view().caller(), reference) + "/history",
            FlashMessage.CORRECTED);
  }

  private CorrectionForm form(FormData data) {
    return found(CorrectionForm.of(openCase(), sequence, data));
  }
}
