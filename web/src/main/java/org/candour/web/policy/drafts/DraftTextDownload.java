package org.candour.web.policy.drafts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.nio.charset.StandardCharsets;
import org.candour.application.Casework;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.DraftView;
import org.candour.web.common.PageCallerResolver;

/** Downloads the draft as YAML. It renders no page, so it is not an MVC controller. */
@Path("p/{partnership}/policy/draft/text/file")
@RequestScoped
public class DraftTextDownload {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;

  @GET
  public Response file(
      @PathParam("partnership") String partnership,
      @QueryParam("what") @DefaultValue(DraftTextSelector.POLICY) String what,
      @QueryParam("part") @DefaultValue("") String part,
      @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    DraftView draft = casework.drafts().open(caller.who()).orElseThrow(NotFoundException::new);
    DraftTextSelector text = new DraftTextSelector(what, part);
    String kind = part.isEmpty() ? DraftTextSelector.POLICY : part.replaceAll("[^a-z0-9]+", "-");
    String name =
        UploadedPolicyText.downloadName(
            text.examples() ? DraftTextSelector.EXAMPLES : kind, draft.draft());
    return Response.ok(
            text.of(draft.policy())
                .orElseThrow(NotFoundException::new)
                .getBytes(StandardCharsets.UTF_8),
            "application/yaml")
        .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + name + "\"")
        .build();
  }
}
