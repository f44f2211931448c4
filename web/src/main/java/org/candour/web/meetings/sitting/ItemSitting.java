package org.candour.web.meetings.sitting;

import java.util.List;
import java.util.Optional;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.BusinessView;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.decisions.ChairRules;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/**
 * Who takes part in the open item and whether they can decide it, alike for a case and for ordinary
 * business. With no item open, it is the meeting under its general rules.
 *
 * @param chairRule the framework's rule on who chairs; empty if it is not shown
 * @param underChair why the item cannot be decided under the current chair, if it cannot
 */
record ItemSitting(
    QuorumVerdict quorum,
    List<Attendee> present,
    Optional<PersonId> designatedChair,
    List<PersonId> mayChair,
    String chairRule,
    Optional<Reason> underChair) {

  static ItemSitting of(ItemStanding item) {
    return new ItemSitting(
        item.quorum(),
        item.sitting().present(),
        item.designatedChair(),
        item.mayChair(),
        item.chair(),
        item.underChair());
  }

  static ItemSitting of(MeetingView view, BusinessView.Item item) {
    Sitting sitting = item.sitting().sitting();
    ChairRules chair = item.sitting().chair();
    return new ItemSitting(
        item.sitting().quorum().verdict(),
        sitting.present(),
        view.general().designatedChair(),
        chair.eligibleChairs(sitting),
        chair.message(sitting),
        chair.against(sitting));
  }

  static ItemSitting general(MeetingView view) {
    MeetingView.GeneralRules general = view.general();
    return new ItemSitting(
        general.quorum(),
        view.status().present(),
        general.designatedChair(),
        general.mayChair(),
        "",
        Optional.empty());
  }

  boolean includes(PersonId person) {
    return present.stream().anyMatch(attendee -> attendee.person().equals(person));
  }
}
