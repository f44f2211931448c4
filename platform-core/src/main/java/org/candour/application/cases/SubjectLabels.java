package org.candour.application.cases;

import org.candour.application.common.request.RequestContext;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.pathway.ReviewType;

/** Chooses how a list names the subject of a case. */
public final class SubjectLabels {
  private SubjectLabels() {}

  /**
   * Returns the name for the business unit, and at most the initials for anyone else, whose sight
   * of a name must reach the access log. Empty if there is nothing to show.
   */
  public static String of(RequestContext request, CaseSubject subject) {
    return request.caller().inBusinessUnit() ? subject.label() : initials(request, subject);
  }

  /**
   * Says what a task is about. A matter is about no person, so it goes by its type. The business
   * unit's label stands alone in a list, so it has the reference too.
   *
   * @param kind the id of the type of review or matter
   */
  public static String ofTask(
      RequestContext request, String reference, String kind, CaseSubject subject) {
    return request
        .framework()
        .pathway(kind)
        .filter(ReviewType::isMatter)
        .map(
            type ->
                request.caller().inBusinessUnit() ? type.name() + ", " + reference : type.name())
        .orElseGet(() -> of(request, subject));
  }

  /**
   * Returns the initials of a case's subject. If the policy requires a declaration before a case is
   * shown, they are visible only to users who are exempt from declaring.
   */
  public static String initials(RequestContext request, CaseSubject subject) {
    boolean shown =
        request.caller().canSeeAccessLog()
            || request.data().history().versions().stream()
                .allMatch(framework -> framework.access().declarations().isEmpty());
    return shown ? subject.initials() : "";
  }
}
