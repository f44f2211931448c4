package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.SetAsideDraftView;
import org.candour.domain.time.LondonTime;

/**
 * View model of the drafts that were set aside.
 *
 * @param canEdit whether the user may resume or discard them
 * @param open whether another draft is open, so that none can be resumed
 * @param left the drafts that seem obsolete, if there are several
 */
public record SetAsideDraftsPage(
    String title, String action, boolean canEdit, boolean open, List<Row> drafts, List<Row> left) {
  static final String TITLE = "Drafts set aside";

  /**
   * One draft.
   *
   * @param seen its newest revision
   * @param by who last edited it, and when
   * @param left why it seems obsolete; empty if nothing suggests that
   */
  public record Row(
      String id, int seen, String title, String by, String left, List<SentenceChangeView> changes) {
    static Row of(SetAsideDraftView view) {
      return new Row(
          view.draft().id(),
          view.draft().revision(),
          view.draft().title(),
          view.by() + ", " + LondonTime.format(view.at()),
          view.left(),
          SentenceChangeView.all(view.changes()));
    }
  }

  static SetAsideDraftsPage of(Caller caller, List<SetAsideDraftView> drafts, boolean open) {
    List<Row> rows = drafts.stream().map(Row::of).toList();
    List<Row> left = rows.stream().filter(row -> !row.left().isEmpty()).toList();
    return new SetAsideDraftsPage(
        TITLE,
        PolicyUrls.draft(caller),
        caller.canEditPolicy(),
        open,
        rows,
        left.size() > 1 ? left : List.of());
  }
}
