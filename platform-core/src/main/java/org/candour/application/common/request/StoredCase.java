package org.candour.application.common.request;

import java.time.Instant;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;

/** A case's reference with its engine input, for queries that span several cases. */
public record StoredCase(String reference, CaseFile caseFile) {
  public Assessment assessment(Instant now) {
    return Engine.assess(caseFile, now, now);
  }
}
