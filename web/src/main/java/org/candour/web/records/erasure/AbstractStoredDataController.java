package org.candour.web.records.erasure;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Base controller for erasing the stored data of a case, a meeting or the partnership. */
public abstract class AbstractStoredDataController extends AbstractPageController {
  @Inject ErasureService erasureService;

  @GET
  public Response show(@QueryParam("entry") @Nullable String entry) {
    return form().show(entry);
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response submit(FormData fields) {
    return form().submit(fields);
  }

  private StoredDataForm form() {
    return new StoredDataForm(erasureService, caller(), scope());
  }

  abstract ErasureScope scope();
}
