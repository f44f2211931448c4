package org.candour.web.meetings.bodies;

import java.time.Instant;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.BodyView;

/** View model of all duties that belong to no review, grouped by body. */
public record DutiesPage(String partnership, List<Group> groups) {
  /**
   * The duties of one body.
   *
   * @param href the URL of the body's page; empty for the partnership's own duties
   */
  public record Group(String id, String name, String href, List<DutyPanel> duties) {}

  static DutiesPage of(List<BodyView> all, Caller caller, Instant now) {
    return new DutiesPage(
        caller.framework().name(), all.stream().map(view -> group(view, caller, now)).toList());
  }

  private static Group group(BodyView view, Caller caller, Instant now) {
    boolean none = view.body().isEmpty();
    return new Group(
        none ? "partnership" : view.body(),
        none ? "Partnership" : BodyPage.name(view),
        none ? "" : BodyPage.url(caller, view.body()),
        view.duties().stream().map(d -> DutyPanel.of(d, view, caller, now)).toList());
  }
}
