package org.candour.web.records.retention;

import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.http.MaxBodySize;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Base controller for the retention page of a record that the URL path identifies. */
@Controller
public abstract class AbstractRetentionController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response show(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    return handler(security).show(done);
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    return handler(security).send(new FormData(sent));
  }

  private RetentionPageHandler handler(SecurityContext security) {
    return new RetentionPageHandler(
        casework, pages, callers.requireCaller(partnership, security), recordId());
  }

  abstract RetainedRecordId recordId();
}
