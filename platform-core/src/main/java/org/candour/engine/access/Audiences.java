package org.candour.engine.access;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.journal.Happening;

/**
 * The audience of every kind of journal entry. There is no default: a kind that is missing here
 * fails the build ({@code AudiencesTest}) and cannot be read at run time.
 */
public final class Audiences {
  private static final Map<Audience, List<Class<? extends Happening>>> KINDS =
      Map.ofEntries(
          Map.entry(
              Audience.REVIEW,
              List.of(
                  Happening.CaseOpened.class,
                  Happening.GoesByVersion.class,
                  Happening.DeclarationsMade.class,
                  Happening.ScrutinyNoted.class,
                  Happening.ChallengeAnswered.class)),
          Map.entry(
              Audience.REFERRAL,
              List.of(Happening.ReviewOpened.class, Happening.FactsRecorded.class)),
          Map.entry(
              Audience.AGENCY,
              List.of(
                  Happening.AgenciesNamed.class,
                  Happening.AgenciesAsked.class,
                  Happening.TakesPart.class,
                  Happening.TakesPartNoLonger.class)),
          Map.entry(
              Audience.TASK,
              List.of(
                  Happening.StepDone.class,
                  Happening.NoticeSent.class,
                  Happening.DayPlanned.class,
                  Happening.Extended.class)),
          Map.entry(
              Audience.DELIBERATION,
              List.of(
                  Happening.SittingPlanned.class,
                  Happening.SittingCalledOff.class,
                  Happening.DecisionMade.class,
                  Happening.EndorsementGiven.class,
                  Happening.Agreed.class,
                  Happening.DisagreementRaised.class,
                  Happening.DisagreementEscalated.class,
                  Happening.DisagreementSettled.class,
                  Happening.AttendanceCorrected.class)),
          Map.entry(
              Audience.ACTION,
              List.of(
                  Happening.Recommended.class,
                  Happening.ActionAgreed.class,
                  Happening.ActionReported.class,
                  Happening.ActionChanged.class,
                  Happening.ActionAnswered.class,
                  Happening.ActionsReminded.class)),
          Map.entry(Audience.ATTACHMENT, List.of(Happening.FileAttached.class)),
          Map.entry(
              Audience.AMENDED_ENTRY,
              List.of(Happening.Corrected.class, Happening.RecordAnswered.class)),
          Map.entry(
              Audience.CASE_STATUS,
              List.of(Happening.CaseSetAside.class, Happening.RetentionEnded.class)),
          Map.entry(
              Audience.CONFLICT_MANAGERS,
              List.of(Happening.ConflictDeclared.class, Happening.ConflictEnded.class)),
          Map.entry(
              Audience.ACCESS_MANAGERS,
              List.of(
                  Happening.AccessAsked.class,
                  Happening.AccessGiven.class,
                  Happening.AccessRefused.class,
                  Happening.AnswerAgreed.class,
                  Happening.AccessEnded.class)),
          Map.entry(
              Audience.RETENTION_MANAGERS,
              List.of(Happening.HoldPlaced.class, Happening.HoldLifted.class)),
          Map.entry(
              Audience.MEETING,
              List.of(
                  Happening.MeetingCalled.class,
                  Happening.MeetingMoved.class,
                  Happening.MeetingCalledOff.class,
                  Happening.Arrived.class,
                  Happening.Departed.class,
                  Happening.ChairTaken.class,
                  Happening.DutyDone.class)),
          Map.entry(
              Audience.AGENDA_ITEM,
              List.of(
                  Happening.ItemListed.class,
                  Happening.InterestDeclared.class,
                  Happening.Invited.class,
                  Happening.InvitationEnded.class,
                  Happening.ItemConcluded.class)),
          Map.entry(
              Audience.MEETING_PAPERS,
              List.of(
                  Happening.MeetingLinked.class,
                  Happening.MeetingAnswered.class,
                  Happening.MeetingFileAttached.class,
                  Happening.MinutesSent.class,
                  Happening.MinutesAnswered.class)),
          Map.entry(
              Audience.AUDITORS,
              List.of(
                  Happening.ValuesErased.class,
                  Happening.PersonNamed.class,
                  Happening.PersonInvited.class,
                  Happening.InvitationAccepted.class,
                  Happening.InvitationWithdrawn.class,
                  Happening.AccountConfirmationRequested.class,
                  Happening.AccountConfirmed.class,
                  Happening.AccountDeclined.class,
                  Happening.HowToReach.class,
                  Happening.Appointed.class,
                  Happening.AppointmentEnded.class,
                  Happening.SampleDrawn.class,
                  Happening.PolicySent.class,
                  Happening.PolicyApproved.class,
                  Happening.PolicyReturned.class,
                  Happening.PolicyWithdrawn.class,
                  Happening.ReadingConfirmed.class,
                  Happening.ProgramTold.class,
                  Happening.DatabaseRestored.class,
                  Happening.DaysClosed.class,
                  Happening.DaysOpened.class,
                  Happening.DaysAnswered.class)));

  private static final Map<Class<? extends Happening>, Audience> BY_KIND =
      KINDS.entrySet().stream()
          .flatMap(row -> row.getValue().stream().map(kind -> Map.entry(kind, row.getKey())))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private Audiences() {}

  public static Audience of(Happening event) {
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
