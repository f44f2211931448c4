package org.candour.api.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.work.reminders.NoticeService;

/**
 * REST endpoint for the notices that the caller currently has to give in a case, with their email
 * recipients.
 */
@Path("partnerships/{partnership}/cases/{reference}/notices")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class NoticesResource extends AbstractResource {
  @Inject NoticeService noticeService;

  /** Lists the notices in framework order. */
  @GET
  public NoticesResponse show() {
    return noticeService
        .of(user(), reference)
        .map(NoticesResponse::of)
        .orElseThrow(ProblemException::notFound);
  }
}
