package org.candour.engine.meetings;

import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.MeetingEvent.MeetingDetailsSet;
import org.candour.domain.journal.MeetingEvent.MeetingInvitationAnswered;
import org.candour.domain.journal.MeetingEvent.MeetingModeChanged;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.ValidationResult;

/** Validates a meeting's details and the replies to its invitations. */
record MeetingInvitationValidator(
    BodyFile bodyFile,
    MeetingStatus meeting,
    Authority authority,
    Proposal proposal,
    ValidationResult result) {

  void validateLink(MeetingDetailsSet meetingLinked) {
    Value link = meetingLinked.answers().getOrDefault(MeetingDetailsSet.LINK, new Value.Nil());
    boolean none = link instanceof Value.NotKnown;
    if (!none && !(link instanceof Value.Text text && JoiningLink.isValid(text.text()))) {
      result.addViolation(Reason.input(MeetingDetailsSet.LINK, JoiningLink.ASKS));
    }
    if (meetingLinked.answers().get(MeetingDetailsSet.PLACE) instanceof Value.Text place
        && TextInput.length(place.text()) > FieldKind.LONGEST_TEXT) {
      result.addViolation(
          Reason.input(MeetingDetailsSet.PLACE, "The venue must be 200 characters or fewer."));
    }
    if (meetingLinked.answers().get(MeetingDetailsSet.MINUTES) instanceof Value.Whole minutes
        && (minutes.amount() < 1 || minutes.amount() > MeetingDetails.MAX_MINUTES)) {
      result.addViolation(
          Reason.input(MeetingDetailsSet.MINUTES, "A meeting can last up to 12 hours."));
    }
  }

  void validateModeChange(MeetingModeChanged changed) {
    if (changed.mode() == meeting.mode()) {
      result.addViolation(Reason.integrity("mode", "The meeting already has that format."));
    }
  }

  /**
   * Invitees reply for themselves. The business unit may record a reply it received, for example by
   * telephone.
   */
  void validateReply(MeetingInvitationAnswered meetingAnswered) {
    boolean unit = authority.isBusinessUnit(proposal.by().person());
    if (!unit && !meetingAnswered.person().equals(proposal.by().person())) {
      result.addViolation(
          Reason.authority("You cannot reply to an invitation for another person.")
              .withRemedy("Ask them or the business unit to record their reply."));
    }
    if (!unit && !proposal.now().isBefore(LondonTime.endOf(meeting.startsAt().day()))) {
      result.addViolation(
          Reason.integrity("comes", "This meeting has already taken place.")
              .withRemedy("Ask the business unit to record any apologies sent beforehand."));
    }
    Optional<Invitee> invitee = new Invitees(bodyFile, meeting).of(meetingAnswered.person());
    if (invitee.isEmpty()) {
      result.addViolation(
          Reason.integrity("person", "That person is not invited to this meeting.")
              .withRemedy("Select a person who is invited."));
    }
    if (meetingAnswered.comes() && meetingAnswered.deputy().isPresent()) {
      result.addViolation(
          Reason.integrity("deputy", "You can only name a deputy when sending apologies."));
    } else if (invitee.isPresent()
        && meetingAnswered
            .deputy()
            .filter(person -> !invitee.get().deputies().contains(person))
            .isPresent()) {
      result.addViolation(
          Reason.integrity("deputy", "That person is not a deputy for this member.")
              .withRemedy(
                  "Select one of the member’s deputies. The business unit can add a deputy"
                      + " if the policy allows one."));
    }
  }
}
