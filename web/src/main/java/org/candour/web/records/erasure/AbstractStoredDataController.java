package org.candour.web.records.erasure;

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
import org.candour.application.records.erasure.ErasureScope;
import org.candour.http.MaxBodySize;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Base controller for erasing the stored data of a case, a meeting or the partnership. */
@Controller
public abstract class AbstractStoredDataController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response show(
      @QueryParam("done") @Nullable String done,
      @QueryParam("entry") @Nullable String entry,
      @Context SecurityContext security) {
    return entry != null && entry.matches("\\d{1,9}")
        ? form(security).showEntry(Long.parseLong(entry))
        : form(security).show(done);
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response submit(MultivaluedMap<String, String> fields, @Context SecurityContext security) {
    return form(security).submit(new FormData(fields));
  }

  private StoredDataForm form(SecurityContext security) {
    return new StoredDataForm(
        casework.erasure(), pages, callers.requireCaller(partnership, security), scope());
  }

  abstract ErasureScope scope();
}
