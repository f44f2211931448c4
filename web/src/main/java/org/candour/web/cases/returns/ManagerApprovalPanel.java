package org.candour.web.cases.returns;

import java.util.List;
import org.candour.application.cases.returns.ReturnView;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.form.Question.Pick;

/**
 * The manager approval that a return may need before it is sent.
 *
 * @param state {@code none} if no approval is needed, {@code ask} if the user can request it, or
 *     {@code agree} if the user is the approver
 * @param message the status, as text
 * @param text the manager's comment if it was handed back
 */
public record ManagerApprovalPanel(String state, String message, String text, List<Pick> managers) {
  public ManagerApprovalPanel {
    managers = List.copyOf(managers);
  }

  static ManagerApprovalPanel of(ReturnForm form) {
    ReturnView view = form.view();
    if (!view.duty().agreedFirst()) {
      return new ManagerApprovalPanel("none", "", "", List.of());
    }
    String message =
        view.word()
            .map(
                word ->
                    word.handedBack().isPresent()
                        ? word.manager()
                            + " asked for changes on "
                            + LondonTime.format(word.at())
                            + "."
                        : word.theirs()
                            ? word.writer()
                                + " has asked you to approve this return. Approving it sends it immediately and records your approval."
                            : "Waiting for "
                                + word.manager()
                                + " to approve it. Requested on "
                                + LondonTime.format(word.at())
                                + ".")
            .orElse(
                "A manager in your agency who did not write the return must approve it before it is sent.");
    boolean awaitsUser =
        view.word().filter(word -> word.theirs() && word.handedBack().isEmpty()).isPresent();
    return new ManagerApprovalPanel(
        awaitsUser ? "agree" : "ask",
        message,
        view.word().flatMap(ReturnView.Approval::handedBack).orElse(""),
        view.colleagues().stream()
            .map(
                colleague ->
                    new Pick(
                        colleague.person().value(),
                        colleague.name(),
                        form.formData().is(ReturnForm.MANAGER, colleague.person().value())))
            .toList());
  }
}
