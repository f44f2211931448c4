package org.candour.application.cases.links;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.SubjectLabels;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.cases.CaseLinks;

/**
 * A case that is linked to the one being read.
 *
 * @param subject whom it is about, as lists name them to this reader; empty if they do not
 * @param duplicate whether it was closed because its referral joined another case
 */
public record LinkedCase(
    String reference,
    String subject,
    CaseLinkEvent.Relation reason,
    boolean openedByMistake,
    boolean duplicate) {

  /** Whether the reader may link the case to another. */
  public static boolean canLink(CaseView view) {
    return canUnlink(view) && view.assessment().mistake().isEmpty();
  }

  /** Whether the reader may end its links, which a case opened by mistake still allows. */
  public static boolean canUnlink(CaseView view) {
    return view.caller().inBusinessUnit()
        && !view.caller().closed()
        && view.toDeclare().isEmpty()
        && view.assessment().matter().isEmpty()
        && view.erased().isEmpty();
  }

  /** Returns the linked cases that the reader may know of, oldest link first. */
  public static List<LinkedCase> of(RequestContext request, CaseView view) {
    return CaseLinks.in(view.history()).entrySet().stream()
        .flatMap(
            link ->
                request.open(link.getKey()).stream()
                    .map(
                        other ->
                            new LinkedCase(
                                link.getKey(),
                                SubjectLabels.of(request, other.row().about()),
                                link.getValue(),
                                other.assessment().mistake().isPresent(),
                                other
                                    .assessment()
                                    .closure()
                                    .filter(CaseClosure::takenOn)
                                    .isPresent())))
        .toList();
  }
}
