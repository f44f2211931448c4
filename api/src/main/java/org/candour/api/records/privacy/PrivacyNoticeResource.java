package org.candour.api.records.privacy;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.SavePrivacyNotice;
import org.candour.application.common.command.TenantUser;
import org.candour.application.records.privacy.PrivacyNoticeService;

/** REST endpoint for the details that a partnership adds to its privacy notice. */
@Path("partnerships/{partnership}/privacy-notice")
public class PrivacyNoticeResource extends AbstractResource {
  @Inject PrivacyNoticeService notices;

  @GET
  public PrivacyNoticeResponse read() {
    return PrivacyNoticeResponse.of(found(notices.find(user())));
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Response save(JsonRequest json) {
    TenantUser user = caller().user();
    SavePrivacyNotice command =
        new SavePrivacyNotice(
            text(json, "controller"),
            text(json, "officer"),
            text(json, "lawfulBasis"),
            text(json, "sharedWith"),
            text(json, "fullNotice"),
            json.flag("published"));
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        notices.save(user, command, options), PrivacyNoticeResponse::of);
  }

  private static String text(JsonRequest json, String field) {
    return json.optionalNarrative(field).orElse("");
  }
}
