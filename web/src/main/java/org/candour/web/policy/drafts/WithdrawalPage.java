package org.candour.web.policy.drafts;

import java.util.List;
import java.util.UUID;
import org.candour.casework.policy.Kept;
import org.candour.casework.policy.VersionView;
import org.candour.casework.request.Caller;
import org.candour.time.Civil;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;

/**
 * View model of the form that withdraws a version before it takes effect.
 *
 * @param kept the later versions that also have its changes
 */
public record WithdrawalPage(
    int version,
    String from,
    String action,
    String back,
    String key,
    String reason,
    String reasonError,
    List<KeptView> kept,
    ErrorSummary wrong) {
  static WithdrawalPage of(
      Caller caller, VersionView view, List<Kept> kept, Submitted said, List<FieldError> wrong) {
    return new WithdrawalPage(
        view.version(),
        Civil.words(view.from()),
        PolicyAddress.version(caller, view.version()) + "/withdrawal",
        PolicyAddress.versions(caller),
        UUID.randomUUID().toString(),
        said.text("reason"),
        FieldError.with("reason", wrong),
        KeptView.all(kept),
        ErrorSummary.of(wrong));
  }
}
