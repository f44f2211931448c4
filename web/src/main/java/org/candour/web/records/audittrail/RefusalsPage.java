package org.candour.web.records.audittrail;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.records.audittrail.RefusedCommandView;
import org.candour.domain.time.AtInstant;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;

/** View model of the refused commands. */
public record RefusalsPage(List<Row> rows, Pager pager) {
  private static final String CHANGED = "The record changed while they were working on it.";
  private static final String NO_RULE =
      "No policy rule applied. The input was incomplete or invalid, or they did not have permission.";

  /**
   * One refusal.
   *
   * @param where a link to the case or meeting; empty if it concerns neither, or a case that the
   *     user has no access to
   */
  public record Row(
      String when, String name, String wanted, List<Link> where, List<ReasonView> reasons) {}

  static RefusalsPage of(ListRows.Page<RefusedCommandView> page, Caller caller) {
    String base = Urls.inPartnership(caller);
    return new RefusalsPage(
        page.rows().stream().map(view -> row(view, base)).toList(),
        Pager.of(page, base + "/refusals?page="));
  }

  private static Row row(RefusedCommandView view, String base) {
    Optional<Link> where =
        view.reference()
            .map(r -> Link.to("Case " + r, base + Urls.of("cases", r)))
            .or(() -> view.meeting().map(m -> meeting(m, base)));
    return new Row(
        new AtInstant(view.at()).displayText(),
        view.name(),
        view.wanted(),
        where.stream().toList(),
        reasons(view));
  }

  private static Link meeting(ListRows.MeetingRow meeting, String base) {
    return Link.to(
        meeting.bodyName() + ", " + meeting.startsAt().displayText(),
        base + Urls.of("meetings", meeting.body(), meeting.meeting()));
  }

  private static List<ReasonView> reasons(RefusedCommandView view) {
    if (view.stale()) {
      return List.of(plain(CHANGED));
    }
    return view.rules().isEmpty()
        ? List.of(plain(NO_RULE))
        : view.rules().stream().map(RefusalsPage::reason).toList();
  }

  /** Describes a broken rule, linking to it only if the current policy still has it. */
  private static ReasonView reason(RefusedCommandView.ViolatedRule rule) {
    if (rule.today()) {
      return rule.stated().map(ReasonView::of).orElseGet(() -> plain(rule.id()));
    }
    return plain(
        rule.stated().map(stated -> stated.text() + " ").orElse("")
            + "Rule "
            + rule.id()
            + " of an earlier policy.");
  }

  private static ReasonView plain(String message) {
    return new ReasonView(message, "", "", "", "");
  }
}
