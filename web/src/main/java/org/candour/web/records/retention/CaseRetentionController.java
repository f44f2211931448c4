package org.candour.web.records.retention;

import jakarta.ws.rs.Path;
import org.candour.application.records.retention.RetainedRecordId;

/** The retention page of a case. Responds with 404 to users outside the business unit. */
@Path("p/{partnership}/cases/{reference}/retention")
public class CaseRetentionController extends AbstractRetentionController {

  @Override
  RetainedRecordId recordId() {
    return new RetainedRecordId.Case(reference);
  }
}
