package org.candour.engine.meetings;

import java.time.Instant;
import java.util.Optional;
import org.candour.engine.files.FileJudge;
import org.candour.engine.retention.RetentionJudge;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.ErasureJudge;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.engine.ruling.Proposal;
import org.candour.framework.Framework;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Arrived;
import org.candour.journal.Happening.ChairTaken;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.Departed;
import org.candour.journal.Happening.DutyDone;
import org.candour.journal.Happening.InterestDeclared;
import org.candour.journal.Happening.InvitationEnded;
import org.candour.journal.Happening.Invited;
import org.candour.journal.Happening.ItemConcluded;
import org.candour.journal.Happening.ItemListed;
import org.candour.journal.Happening.MeetingAnswered;
import org.candour.journal.Happening.MeetingCalled;
import org.candour.journal.Happening.MeetingCalledOff;
import org.candour.journal.Happening.MeetingFileAttached;
import org.candour.journal.Happening.MeetingLinked;
import org.candour.journal.Happening.MeetingMoved;
import org.candour.journal.Happening.MinutesAnswered;
import org.candour.journal.Happening.MinutesSent;
import org.candour.journal.Happening.OfRecord;
import org.candour.journal.Happening.ValuesErased;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/**
 * Validates the events of a body's journal.
 *
 * @param framework the version in force on the event's date
 * @param authority the current authority; permission depends on the present, whatever the event's
 *     date
 */
record BodyJudges(
    BodyFile bodyFile,
    Framework framework,
    Authority authority,
    Proposal proposal,
    Judgement judgement) {

  void judge(Happening what) {
    DutyJudge duties = new DutyJudge(bodyFile, framework, authority, proposal, judgement);
    if (what instanceof DutyDone done) {
      duties.done(done);
    } else if (what instanceof Corrected it && duties.mayBeOfADuty(it)) {
      duties.corrected(it);
    } else if (what instanceof ValuesErased it) {
      ErasureJudge.judge(it, runs(), proposal.basis(), bodyFile.journal(), judgement);
      if (runs()) {
        judgement.against(RetentionJudge.heldInBody(it, bodyFile.journal()));
      }
    } else if (what instanceof OfRecord it) {
      new RetentionJudge(authority, proposal, judgement).judge(it, bodyFile.journal());
    } else if (what instanceof MeetingAnswered it) {
      meeting(it.meeting(), proposal.now()).ifPresent(m -> invitation(m).answered(it));
    } else if (what instanceof MinutesSent it) {
      meeting(it.meeting(), proposal.now()).ifPresent(m -> minutes(m).sent(it));
    } else if (what instanceof MinutesAnswered it) {
      meeting(it.meeting(), proposal.now()).ifPresent(m -> minutes(m).answered(it));
    } else {
      ofAMeeting(what);
    }
  }

  private void ofAMeeting(Happening what) {
    mayRecord(what);
    if (what instanceof MeetingCalled called) {
      unused(called);
      times().inForce(called.startsAt());
    } else if (what instanceof MeetingMoved moved) {
      meeting(moved.meeting(), proposal.now()).ifPresent(m -> times().moved(moved, m));
    } else if (what instanceof MeetingCalledOff off) {
      meeting(off.meeting(), proposal.now()).ifPresent(m -> times().calledOff(off, m));
    } else if (what instanceof MeetingLinked it) {
      meeting(it.meeting(), proposal.now()).ifPresent(m -> invitation(m).linked(it));
    } else if (what instanceof ItemListed listed) {
      meeting(listed.meeting()).ifPresent(m -> listed(listed, m));
    } else if (what instanceof MeetingFileAttached file) {
      meeting(file.meeting(), proposal.now()).ifPresent(m -> attached(file));
    } else if (what instanceof Arrived arrived) {
      meeting(arrived.meeting())
          .ifPresent(
              m -> {
                times().reached(m);
                new ArrivalJudge(then(), framework, arrived, m, judgement).judge();
              });
    } else if (what instanceof Departed departed) {
      meeting(departed.meeting()).ifPresent(m -> present(departed.person(), m));
    } else if (what instanceof ChairTaken taken) {
      meeting(taken.meeting()).ifPresent(m -> present(taken.person(), m));
    } else if (what instanceof InterestDeclared interest) {
      meeting(interest.meeting()).ifPresent(m -> item(interest.item(), m));
    } else if (what instanceof Invited invited) {
      meeting(invited.meeting()).ifPresent(m -> invited(invited, m));
    } else if (what instanceof InvitationEnded ended) {
      meeting(ended.meeting()).ifPresent(m -> uninvited(ended, m));
    } else if (what instanceof ItemConcluded concluded) {
      meeting(concluded.meeting())
          .ifPresent(
              m -> {
                item(concluded.item(), m);
                times().settles(m);
              });
    } else if (what instanceof Corrected corrected) {
      corrected(corrected);
    } else {
      judgement.against(
          Reason.integrity("what", "That is written in the journal of a case, not of a body."));
    }
  }

  private void attached(MeetingFileAttached it) {
    new FileJudge(authority, proposal.by().person(), judgement).judge(it, bodyFile.journal());
  }

  private InvitationJudge invitation(MeetingStanding meeting) {
    return new InvitationJudge(bodyFile, meeting, authority, proposal, judgement);
  }

  private MinutesJudge minutes(MeetingStanding meeting) {
    return new MinutesJudge(bodyFile, meeting, authority, proposal, judgement);
  }

  private TimeOfMeeting times() {
    return new TimeOfMeeting(bodyFile, proposal, judgement);
  }

  private void unused(MeetingCalled called) {
    if (new MeetingReader(bodyFile, proposal.now()).read(called.meeting()).isPresent()) {
      judgement.against(Reason.integrity("meeting", "That meeting has already been called."));
    }
  }

  /**
   * Uses the appointments at the time of the event, so that a role given up earlier that day no
   * longer counts.
   */
  private BodyFile then() {
    return bodyFile.held(bodyFile.appointments().at(times().at()));
  }

  /** Reads the meeting as of the event's time, which for a report may be in the past. */
  private Optional<MeetingStanding> meeting(String meeting) {
    return meeting(meeting, times().at());
  }

  private Optional<MeetingStanding> meeting(String meeting, Instant at) {
    Optional<MeetingStanding> standing = new MeetingReader(bodyFile, at).read(meeting);
    if (standing.isEmpty()) {
      judgement.against(
          Reason.integrity("meeting", "This body has no such meeting.")
              .toMend("Call the meeting first."));
    } else if (standing.get().calledOff()) {
      judgement.against(
          Reason.integrity("meeting", "This meeting was called off.")
              .toMend("Set another meeting, and record it there."));
    }
    return standing.filter(m -> !m.calledOff());
  }

  private void item(String item, MeetingStanding meeting) {
    if (meeting.item(item).isEmpty()) {
      judgement.against(
          Reason.integrity("item", "That is not on the agenda of this meeting.")
              .toMend("Put it on the agenda first."));
    }
  }

  private void invited(Invited invited, MeetingStanding meeting) {
    item(invited.item(), meeting);
    meeting
        .item(invited.item())
        .filter(item -> item.invited().contains(invited.person()))
        .ifPresent(
            item ->
                judgement.against(
                    Reason.integrity("person", "That person is invited to this item already.")));
    meeting
        .item(invited.item())
        .filter(item -> item.concluded().isPresent())
        .ifPresent(
            item ->
                judgement.against(
                    Reason.integrity("item", "This item has been concluded already.")));
  }

  private void uninvited(InvitationEnded ended, MeetingStanding meeting) {
    boolean invited =
        meeting.item(ended.item()).map(i -> i.invited().contains(ended.person())).orElse(false);
    if (!invited) {
      judgement.against(Reason.integrity("person", "That person is not invited to this item."));
    }
  }

  private void listed(ItemListed listed, MeetingStanding meeting) {
    boolean twice =
        meeting.item(listed.item()).isPresent()
            || meeting.items().stream()
                .anyMatch(
                    i ->
                        i.caseId().equals(listed.caseId())
                            && i.review().equals(listed.review())
                            && i.step().equals(listed.step())
                            && i.concluded().isEmpty());
    if (twice) {
      judgement.against(Reason.integrity("item", "This is already on the agenda of the meeting."));
    }
  }

  private void present(PersonId person, MeetingStanding meeting) {
    if (meeting.present().stream().noneMatch(a -> a.person().equals(person))) {
      judgement.against(
          Reason.integrity("person", "That person is not recorded as present at that time.")
              .toMend("Record when they arrived, or check the time."));
    }
  }

  private void corrected(Corrected corrected) {
    Optional<KnownEntry> known =
        KnownEntry.upTo(Instant.MAX, bodyFile.journal()).stream()
            .filter(k -> k.place() == corrected.place())
            .findFirst();
    boolean may =
        known.map(k -> k.what() instanceof Arrived || k.what() instanceof ChairTaken).orElse(false);
    if (!may || !corrected.field().equals(Corrected.WITHDRAWN)) {
      judgement.against(
          Reason.integrity(
                  "place",
                  "In a body's journal only an arrival, or who took the chair, can be corrected, by"
                      + " withdrawing it.")
              .toMend("Choose the entry that was wrong."));
    } else if (known.map(KnownEntry::withdrawn).orElse(false)) {
      judgement.against(Reason.integrity("place", "That entry has been withdrawn already."));
    }
  }

  private boolean runs() {
    return authority.runs(proposal.by().person());
  }

  private void mayRecord(Happening what) {
    boolean self = what instanceof InterestDeclared i && i.person().equals(proposal.by().person());
    if (!self && !Keepers.are(proposal.by().person(), bodyFile.body(), authority)) {
      judgement.against(
          Reason.authority(
                  "Meetings of the "
                      + framework.body(bodyFile.body()).orElseThrow().name()
                      + " are kept by the business unit or by its members.")
              .toMend("Ask the business unit to record it."));
    }
  }
}
