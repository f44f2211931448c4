package org.candour.web.policy.drafts;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.DraftView;
import org.candour.web.common.AbstractController;

/** Downloads the draft as YAML. */
@Path("p/{partnership}/policy/draft/text/file")
public class DraftTextDownload extends AbstractController {
  @Inject DraftService draftService;

  @GET
  public Response file(
      @QueryParam("what") @DefaultValue(DraftTextSelector.POLICY) String kind,
      @QueryParam("part") @DefaultValue("") String part) {
    Caller caller = caller();
    DraftView draft = found(draftService.open(caller.user()));
    DraftTextSelector text = new DraftTextSelector(kind, part);
    String stem = part.isEmpty() ? DraftTextSelector.POLICY : part.replaceAll("[^a-z0-9]+", "-");
    String name =
        UploadedPolicyText.downloadName(
            text.examples() ? DraftTextSelector.EXAMPLES : stem, draft.draft());
    return Response.ok(
            found(text.of(draft.policy())).getBytes(StandardCharsets.UTF_8), "application/yaml")
        .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + name + "\"")
        .build();
  }
}
