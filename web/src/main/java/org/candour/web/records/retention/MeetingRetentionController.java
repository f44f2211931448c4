package org.candour.web.records.retention;

import jakarta.ws.rs.Path;
import org.candour.application.records.retention.RetainedRecordId;

/** The retention page of a meeting. Responds with 404 to users outside the business unit. */
@Path("p/{partnership}/meetings/{body}/{meeting}/retention")
public class MeetingRetentionController extends AbstractRetentionController {

  @Override
  RetainedRecordId recordId() {
    return new RetainedRecordId.Meeting(body, meeting);
  }
}
