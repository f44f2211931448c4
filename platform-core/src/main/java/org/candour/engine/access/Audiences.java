package org.candour.engine.access;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.domain.journal.JournalEvent;

/**
 * The audience of every kind of journal entry. There is no default: a kind that is missing here
 * fails the build ({@code AudiencesTest}) and cannot be read at run time.
 */
public final class Audiences {
  private static final Map<Audience, List<Class<? extends JournalEvent>>> KINDS =
      Map.ofEntries(
          Map.entry(
              Audience.REVIEW,
              List.of(
                  JournalEvent.CaseOpened.class,
                  JournalEvent.GoesByVersion.class,
                  JournalEvent.DeclarationsMade.class,
                  JournalEvent.ScrutinyNoted.class,
                  JournalEvent.ChallengeAnswered.class)),
          Map.entry(
              Audience.REFERRAL,
              List.of(JournalEvent.ReviewOpened.class, JournalEvent.FactsRecorded.class)),
          Map.entry(
              Audience.AGENCY,
              List.of(
                  JournalEvent.AgenciesNamed.class,
                  JournalEvent.AgenciesAsked.class,
                  JournalEvent.TakesPart.class,
                  JournalEvent.TakesPartNoLonger.class)),
          Map.entry(
              Audience.TASK,
              List.of(
                  JournalEvent.StepDone.class,
                  JournalEvent.NoticeSent.class,
                  JournalEvent.DayPlanned.class,
                  JournalEvent.Extended.class)),
          Map.entry(
              Audience.DELIBERATION,
              List.of(
                  JournalEvent.SittingPlanned.class,
                  JournalEvent.SittingCalledOff.class,
                  JournalEvent.DecisionMade.class,
                  JournalEvent.EndorsementGiven.class,
                  JournalEvent.Agreed.class,
                  JournalEvent.DisagreementRaised.class,
                  JournalEvent.DisagreementEscalated.class,
                  JournalEvent.DisagreementSettled.class,
                  JournalEvent.AttendanceCorrected.class)),
          Map.entry(
              Audience.ACTION,
              List.of(
                  JournalEvent.Recommended.class,
                  JournalEvent.ActionAgreed.class,
                  JournalEvent.ActionReported.class,
                  JournalEvent.ActionChanged.class,
                  JournalEvent.ActionAnswered.class,
                  JournalEvent.ActionsReminded.class)),
          Map.entry(Audience.ATTACHMENT, List.of(JournalEvent.FileAttached.class)),
          Map.entry(
              Audience.AMENDED_ENTRY,
              List.of(JournalEvent.Corrected.class, JournalEvent.RecordAnswered.class)),
          Map.entry(
              Audience.CASE_STATUS,
              List.of(JournalEvent.CaseSetAside.class, JournalEvent.RetentionEnded.class)),
          Map.entry(
              Audience.CONFLICT_MANAGERS,
              List.of(JournalEvent.ConflictDeclared.class, JournalEvent.ConflictEnded.class)),
          Map.entry(
              Audience.ACCESS_MANAGERS,
              List.of(
                  JournalEvent.AccessAsked.class,
                  JournalEvent.AccessGiven.class,
                  JournalEvent.AccessRefused.class,
                  JournalEvent.AnswerAgreed.class,
                  JournalEvent.AccessEnded.class)),
          Map.entry(
              Audience.RETENTION_MANAGERS,
              List.of(JournalEvent.HoldPlaced.class, JournalEvent.HoldLifted.class)),
          Map.entry(
              Audience.MEETING,
              List.of(
                  JournalEvent.MeetingCalled.class,
                  JournalEvent.MeetingMoved.class,
                  JournalEvent.MeetingCalledOff.class,
                  JournalEvent.Arrived.class,
                  JournalEvent.Departed.class,
                  JournalEvent.ChairTaken.class,
                  JournalEvent.DutyDone.class)),
          Map.entry(
              Audience.AGENDA_ITEM,
              List.of(
                  JournalEvent.ItemListed.class,
                  JournalEvent.InterestDeclared.class,
                  JournalEvent.Invited.class,
                  JournalEvent.InvitationEnded.class,
                  JournalEvent.ItemConcluded.class)),
          Map.entry(
              Audience.MEETING_PAPERS,
              List.of(
                  JournalEvent.MeetingLinked.class,
                  JournalEvent.MeetingAnswered.class,
                  JournalEvent.MeetingFileAttached.class,
                  JournalEvent.MinutesSent.class,
                  JournalEvent.MinutesAnswered.class)),
          Map.entry(
              Audience.AUDITORS,
              List.of(
                  JournalEvent.ValuesErased.class,
                  JournalEvent.PersonNamed.class,
                  JournalEvent.PersonInvited.class,
                  JournalEvent.InvitationAccepted.class,
                  JournalEvent.InvitationWithdrawn.class,
                  JournalEvent.AccountConfirmationRequested.class,
                  JournalEvent.AccountConfirmed.class,
                  JournalEvent.AccountDeclined.class,
                  JournalEvent.HowToReach.class,
                  JournalEvent.Appointed.class,
                  JournalEvent.AppointmentEnded.class,
                  JournalEvent.SampleDrawn.class,
                  JournalEvent.PolicySent.class,
                  JournalEvent.PolicyApproved.class,
                  JournalEvent.PolicyReturned.class,
                  JournalEvent.PolicyWithdrawn.class,
                  JournalEvent.ReadingConfirmed.class,
                  JournalEvent.ProgramTold.class,
                  JournalEvent.DatabaseRestored.class,
                  JournalEvent.DaysClosed.class,
                  JournalEvent.DaysOpened.class,
                  JournalEvent.DaysAnswered.class)));

  private static final Map<Class<? extends JournalEvent>, Audience> BY_KIND =
      KINDS.entrySet().stream()
          .flatMap(row -> row.getValue().stream().map(kind -> Map.entry(kind, row.getKey())))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private Audiences() {}

  public static Audience of(JournalEvent event) {
    return of(event.getClass());
  }

  static Audience of(Class<?> kind) {
    Audience audience = BY_KIND.get(kind);
    if (audience == null) {
      throw new IllegalStateException("No audience is declared for " + kind.getSimpleName());
    }
    return audience;
  }
}
