package org.candour.engine.meetings;

import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.Proposal;
import org.candour.journal.Happening.MeetingAnswered;
import org.candour.journal.Happening.MeetingLinked;
import org.candour.rule.Reason;
import org.candour.time.Civil;

/** Validates a meeting's joining link and the replies to its invitations. */
record InvitationJudge(
    BodyFile bodyFile,
    MeetingStanding meeting,
    Authority authority,
    Proposal proposal,
    Judgement judgement) {

  void linked(MeetingLinked it) {
    Value link = it.answers().getOrDefault(MeetingLinked.LINK, new Value.Nil());
    boolean none = link instanceof Value.NotKnown;
    if (!none && !(link instanceof Value.Text text && JoiningLink.isOne(text.text()))) {
      judgement.against(Reason.input(MeetingLinked.LINK, JoiningLink.ASKS));
    }
  }

  /**
   * Invitees reply for themselves. The business unit may record a reply it received, for example by
   * telephone.
   */
  void answered(MeetingAnswered it) {
    boolean unit = authority.runs(proposal.by().person());
    if (!unit && !it.person().equals(proposal.by().person())) {
      judgement.against(
          Reason.authority("People say themselves whether they come.")
              .toMend("Ask them, or the business unit, to record it."));
    }
    if (!unit && !proposal.now().isBefore(Civil.endOf(meeting.startsAt().day()))) {
      judgement.against(
          Reason.integrity("comes", "This meeting is over.")
              .toMend("Ask the business unit to record apologies that it had before."));
    }
    Optional<Invitee> invitee = new Invitees(bodyFile, meeting).of(it.person());
    if (invitee.isEmpty()) {
      judgement.against(
          Reason.integrity("person", "That person is not invited to this meeting.")
              .toMend("Choose one of those who are."));
    }
    if (it.comes() && it.deputy().isPresent()) {
      judgement.against(
          Reason.integrity("deputy", "A deputy comes in the place of somebody who does not."));
    } else if (invitee.isPresent()
        && it.deputy().filter(who -> !invitee.get().deputies().contains(who)).isPresent()) {
      judgement.against(
          Reason.integrity("deputy", "That person may not take their seat as a deputy.")
              .toMend(
                  "Choose one of the deputies of that seat. Where the policy allows one, the"
                      + " business unit can appoint them."));
    }
  }
}
