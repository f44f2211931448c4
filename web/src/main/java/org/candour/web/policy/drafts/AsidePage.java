package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.casework.policy.AsideDraft;
import org.candour.casework.request.Caller;
import org.candour.time.Civil;

/**
 * View model of the drafts that were set aside.
 *
 * @param runs whether the user may resume or discard them
 * @param open whether another draft is open, so that none can be resumed
 * @param left the drafts that seem obsolete, if there are several
 */
public record AsidePage(
    String title, String action, boolean runs, boolean open, List<Row> drafts, List<Row> left) {
  static final String TITLE = "Drafts that were set aside";

  /**
   * One draft.
   *
   * @param seen its newest revision
   * @param by who last edited it, and when
   * @param left why it seems obsolete; empty if nothing suggests that
   */
  public record Row(
      String id, int seen, String title, String by, String left, List<ChangeView> changes) {
    static Row of(AsideDraft one) {
      return new Row(
          one.draft().id(),
          one.draft().revision(),
          one.draft().title(),
          one.by() + ", " + Civil.words(one.at()),
          one.left(),
          ChangeView.all(one.changes()));
    }
  }

  static AsidePage of(Caller caller, List<AsideDraft> drafts, boolean open) {
    List<Row> rows = drafts.stream().map(Row::of).toList();
    List<Row> left = rows.stream().filter(one -> !one.left().isEmpty()).toList();
    return new AsidePage(
        TITLE,
        PolicyAddress.draft(caller),
        caller.runs(),
        open,
        rows,
        left.size() > 1 ? left : List.of());
  }
}
