package org.candour.application.work.worklist;

import org.candour.application.common.request.RequestContext;
import org.candour.domain.criteria.CaseSubject;

/** Chooses how a list names the subject of a case. */
public final class SubjectLabels {
  private SubjectLabels() {}

  /**
   * Returns the name for the business unit, and at most the initials for anyone else, whose sight
   * of a name must reach the access log. Empty if there is nothing to show.
   */
  public static String of(RequestContext request, CaseSubject subject) {
    return request.caller().inBusinessUnit()
        ? subject.label()
        : WorkRowMapper.initials(request, subject);
  }
}
