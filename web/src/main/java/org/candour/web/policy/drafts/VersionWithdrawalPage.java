package org.candour.web.policy.drafts;

import java.util.List;
import java.util.UUID;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.InheritedChanges;
import org.candour.application.policy.VersionView;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * View model of the form that withdraws a version before it takes effect.
 *
 * @param kept the later versions that also have its changes
 */
public record VersionWithdrawalPage(
    int version,
    String from,
    String action,
    String back,
    String key,
    String reason,
    String reasonError,
    List<RetainedChangesView> kept,
    ErrorSummary errors) {
  static VersionWithdrawalPage of(
      Caller caller,
      VersionView view,
      List<InheritedChanges> kept,
      FormData formData,
      List<FieldError> errors) {
    return new VersionWithdrawalPage(
        view.version(),
        LondonTime.format(view.from()),
        PolicyUrls.version(caller, view.version()) + "/withdrawal",
        PolicyUrls.versions(caller),
        UUID.randomUUID().toString(),
        formData.text("reason"),
        FieldError.messageFor("reason", errors),
        RetainedChangesView.all(kept),
        ErrorSummary.of(errors));
  }
}
