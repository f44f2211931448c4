package org.candour.web.records.retention;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.core.Response;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.application.records.retention.RetentionService;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Base controller for the retention page of a record that the URL path identifies. */
public abstract class AbstractRetentionController extends AbstractPageController {
  @Inject RetentionService retentionService;
  @Inject ErasureService erasureService;

  @GET
  public Response show() {
    return handler().show();
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData sent) {
    return handler().send(sent);
  }

  private RetentionPageHandler handler() {
    return new RetentionPageHandler(retentionService, erasureService, caller(), recordId());
  }

  abstract RetainedRecordId recordId();
}
