package org.candour.web.policy.parts;

import java.util.List;
import org.candour.config.prose.PolicyChanges.Changed;

/**
 * View model of the result of a change to the draft.
 *
 * @param undo the URL for undoing it
 * @param again the URL of the form in which it was made
 */
public record ChangeSavedPage(
    String undo,
    String revision,
    String again,
    String back,
    String checks,
    List<Changed> changes,
    List<String> errors) {
  public ChangeSavedPage {
    changes = List.copyOf(changes);
    errors = List.copyOf(errors);
  }
}
