package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.application.common.policytext.BundledUpdate;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.PolicyUpdateService;

/**
 * The offer of a newer bundled version.
 *
 * @param bundled its number; 0 when nothing is on offer
 * @param basedOn the partnership's version that it would change
 * @param draft the URL of the draft page, which also receives the form
 * @param canEdit whether the user may begin a draft
 * @param draftOpen whether another draft must be set aside first
 */
public record PolicyUpdatePage(
    int bundled,
    int basedOn,
    List<String> notes,
    List<SentenceChangeView> changes,
    List<MergeConflictView> conflicts,
    String draft,
    boolean canEdit,
    boolean draftOpen) {
  static PolicyUpdatePage of(Caller caller, PolicyUpdateService.Offer offer, boolean draftOpen) {
    BundledUpdate update = offer.update();
    return new PolicyUpdatePage(
        update.version(),
        offer.basedOn(),
        update.notes(),
        SentenceChangeView.all(offer.changes()),
        update.conflicts().isEmpty()
            ? List.of()
            : MergeConflictView.between(
                update.conflicts(), offer.current().text(), update.bundled()),
        PolicyUrls.draft(caller),
        caller.canEditPolicy(),
        draftOpen);
  }

  static PolicyUpdatePage none() {
    return new PolicyUpdatePage(0, 0, List.of(), List.of(), List.of(), "", false, false);
  }
}
