package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.casework.policy.Undoing;
import org.candour.time.Civil;

/** A scheduled version that would revert another version's changes when it takes effect. */
public record UndoingView(int version, String from, List<ChangeView> changes) {
  static List<UndoingView> all(List<Undoing> some) {
    return some.stream()
        .map(
            one ->
                new UndoingView(
                    one.version(), Civil.words(one.from()), ChangeView.all(one.changes())))
        .toList();
  }
}
