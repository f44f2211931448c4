package org.candour.web.cases.returns;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.returns.ReturnView;
import org.candour.domain.form.Option;
import org.candour.domain.time.LondonTime;

/**
 * The manager approval that a return may need before it is sent.
 *
 * @param state {@code none} if no approval is needed, {@code ask} if the user can request it, or
 *     {@code agree} if the user is the approver
 * @param message the status, as text
 * @param text the manager's comment if it was handed back
 */
public record ManagerApprovalPanel(
    String state, String message, String text, List<Option> managers) {
  public ManagerApprovalPanel {
    managers = List.copyOf(managers);
  }

  static ManagerApprovalPanel of(ReturnView view) {
    if (!view.duty().agreedFirst()) {
      return new ManagerApprovalPanel("none", "", "", List.of());
    }
    Optional<ReturnView.Approval> approval = view.approval();
    return new ManagerApprovalPanel(
        view.canApprove() ? "agree" : "ask",
        approval
            .map(ManagerApprovalPanel::status)
            .orElse(
                "A manager in your agency who did not write the return must approve it before it is sent."),
        approval.flatMap(ReturnView.Approval::handedBack).orElse(""),
        view.colleagues().stream()
            .map(colleague -> new Option(colleague.person().value(), colleague.name()))
            .toList());
  }

  private static String status(ReturnView.Approval approval) {
    String date = LondonTime.format(approval.at());
    if (approval.handedBack().isPresent()) {
      return approval.manager() + " asked for changes on " + date + ".";
    }
    if (approval.viewerApproves()) {
      return approval.writer()
          + " has asked you to approve this return. Approving it sends it immediately and records your approval.";
    }
    return "Waiting for " + approval.manager() + " to approve it. Requested on " + date + ".";
  }
}
