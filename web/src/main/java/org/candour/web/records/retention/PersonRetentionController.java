package org.candour.web.records.retention;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.application.records.retention.RetentionService;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The retention page of a person's data. Responds with 404 to users outside the business unit. */
@Path("p/{partnership}/people/retention")
@Controller
@RequestScoped
public class PersonRetentionController extends AbstractController {
  @Inject RetentionService retentionService;
  @Inject ErasureService erasureService;

  @GET
  public Response show(@QueryParam("who") @DefaultValue("") String person) {
    return handler(person).show();
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    return handler(formData.text("who")).send(formData);
  }

  private RetentionPageHandler handler(String person) {
    return new RetentionPageHandler(
        retentionService,
        erasureService,
        caller(),
        RetainedRecordId.Person.parse(person).orElseThrow(NotFoundException::new));
  }
}
