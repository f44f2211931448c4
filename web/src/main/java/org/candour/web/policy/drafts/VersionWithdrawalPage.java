package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.InheritedChanges;
import org.candour.application.policy.VersionView;
import org.candour.domain.time.LondonTime;

/**
 * View model of the form that withdraws a version before it takes effect.
 *
 * @param kept the later versions that also have its changes
 */
public record VersionWithdrawalPage(
    int version, String from, String action, String back, List<RetainedChangesView> kept) {

  static VersionWithdrawalPage of(Caller caller, VersionView view, List<InheritedChanges> kept) {
    return new VersionWithdrawalPage(
        view.version(),
        LondonTime.format(view.from()),
        PolicyUrls.version(caller, view.version()) + "/withdrawal",
        PolicyUrls.versions(caller),
        RetainedChangesView.all(kept));
  }
}
