package org.candour.casework.actions;

import java.util.List;
import java.util.Optional;
import org.candour.casework.request.Request;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.actions.ActionFilter;
import org.candour.casework.store.actions.ActionItem;
import org.candour.criteria.WhoItIsAbout;
import org.candour.engine.actions.ActionStanding;
import org.candour.engine.actions.ActionStanding.State;

/**
 * Lists the caller's open post-review actions and, for the business unit, those awaiting
 * acceptance.
 */
public record OwnActions(Request request) {
  private static final int LISTED = 150;

  /**
   * An action's summary for a list.
   *
   * @param about the subject of the case; blank if the caller has no access to it
   */
  public record Said(String what, WhoItIsAbout about) {}

  /** Returns the projection rows, without the actions' text. */
  public List<ActionItem> all() {
    List<ActionFilter> wanted =
        request.caller().runs()
            ? List.of(ActionFilter.open().ofTheirs(), ActionFilter.all().in(State::waits))
            : List.of(ActionFilter.open().ofTheirs());
    return wanted.stream()
        .flatMap(filter -> new ActionDoor(request).list(filter).stream())
        .toList();
  }

  /** Loads an action's summary from its case and logs the access. */
  public Optional<Said> said(ActionItem item) {
    return request
        .tx()
        .cases()
        .byId(request.partnership(), item.row().caseId())
        .flatMap(new ActionDoor(request)::open)
        .flatMap(seen -> seen.plan().action(item.row().action()).map(one -> said(seen, one)));
  }

  private Said said(ActionDoor.Seen seen, ActionStanding one) {
    request.readings().opened(request.caller(), ReadKind.ACTIONS, seen.row().id());
    String words = one.what().words();
    return new Said(
        words.codePointCount(0, words.length()) <= LISTED
            ? words
            : words.substring(0, words.offsetByCodePoints(0, LISTED)) + "…",
        seen.whole() ? seen.row().about() : WhoItIsAbout.nobody());
  }
}
