package org.candour.web.reviews.actions;

import java.util.List;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;

/**
 * What can be done to a proposal besides changing it.
 *
 * @param adopt the label of the button that adopts it at once; empty if the user may not
 */
public record ProposalButtons(boolean canRemove, String adopt) {
  static final ProposalButtons NONE = new ProposalButtons(false, "");

  static boolean removes(FormData data) {
    return data.is("do", "remove");
  }

  static boolean adopts(FormData data) {
    return data.is("do", "adopt");
  }

  /** Returns a form's controls, which need not be valid if the proposal is being removed. */
  static List<Control<?>> unlessRemoving(List<Control<?>> controls) {
    return controls.stream()
        .<Control<?>>map(control -> control.onlyIf(data -> !removes(data)))
        .toList();
  }
}
