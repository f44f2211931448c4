package org.candour.web.cases.referral;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.referral.DuplicateReferral;
import org.candour.domain.time.EventTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.steps.OutstandingReturnsWarning;

/**
 * Where a referral that is being added to a case comes from.
 *
 * @param action the URL of the page that adds it
 * @param closes the reference of the duplicate case that will close; empty if there is none
 * @param leftBehind the people and files that stay in that case
 * @param agenciesToTell those whose requests for returns close with it
 * @param hidesAddress whether that case has come to hide an address
 * @param received empty if it is not known here
 */
public record JoiningSource(
    String back,
    String action,
    String closes,
    List<String> leftBehind,
    List<String> agenciesToTell,
    boolean hidesAddress,
    Optional<EventTime> received) {

  /** A referral that has no case of its own. */
  static JoiningSource of(String back, String action, Optional<EventTime> received) {
    return new JoiningSource(back, action, "", List.of(), List.of(), false, received);
  }

  static JoiningSource of(DuplicateReferral duplicate) {
    CaseView view = duplicate.view();
    return new JoiningSource(
        CaseHeader.url(view),
        CaseHeader.url(view) + "/join",
        view.reference(),
        duplicate.leftBehind(),
        OutstandingReturnsWarning.of(view),
        duplicate.hidesAddress(),
        Optional.of(duplicate.received()));
  }
}
