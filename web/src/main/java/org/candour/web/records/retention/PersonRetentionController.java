package org.candour.web.records.retention;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.application.records.retention.RetentionService;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The retention page of a person's data. Responds with 404 to users outside the business unit. */
@Path("p/{partnership}/people/retention")
public class PersonRetentionController extends AbstractPageController {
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
        retentionService, erasureService, caller(), found(RetainedRecordId.Person.parse(person)));
  }
}
