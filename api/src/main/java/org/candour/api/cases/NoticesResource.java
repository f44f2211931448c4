package org.candour.api.cases;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.work.reminders.NoticeService;

/**
 * REST endpoint for the notices that the caller currently has to give in a case, with their email
 * recipients.
 */
@Path("partnerships/{partnership}/cases/{reference}/notices")
public class NoticesResource extends AbstractResource {
  @Inject NoticeService noticeService;

  /** Lists the notices in framework order. */
  @GET
  public NoticesResponse show() {
    return NoticesResponse.of(found(noticeService.of(user(), reference)));
  }
}
