package org.candour.api.json;

import java.time.LocalDate;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.candour.casework.store.ReadKind;
import org.candour.form.FieldKind;
import org.candour.journal.Happening;

/**
 * Fallbacks for codes added after the first API version, keyed by enum constant or class. A client
 * may fail on an unknown code, so it receives the nearest code that exists in its version.
 */
public record LaterCodes(Map<Object, Later> all) {
  /** The request header with the date of the API version that a client was written against. */
  public static final String HEADER = "Candour-Description";

  /** The first API version, assumed when a client names none. */
  public static final LocalDate FIRST = LocalDate.of(2026, 12, 18);

  private static final LocalDate DECEMBER = LocalDate.of(2026, 12, 23);

  private static final LocalDate HOLDS = LocalDate.of(2026, 12, 25);

  /** The newest description. */
  public static final LocalDate DECEMBER_26 = LocalDate.of(2026, 12, 26);

  /** The first API version with partial dates (a year, or a month and year). */
  static final LocalDate PARTLY_KNOWN = DECEMBER;

  /** All current fallbacks. */
  public static final LaterCodes TODAY =
      new LaterCodes(
          Map.ofEntries(
              Map.entry(Happening.Agreed.class, later(Happening.DeclarationsMade.class)),
              Map.entry(Happening.AnswerAgreed.class, later(Happening.AccessAsked.class)),
              Map.entry(Happening.RecordAnswered.class, later(Happening.ChallengeAnswered.class)),
              Map.entry(Happening.SittingCalledOff.class, later(Happening.Corrected.class)),
              Map.entry(Happening.CaseSetAside.class, later(Happening.Corrected.class)),
              Map.entry(
                  Happening.HoldPlaced.class, new Later(HOLDS, Happening.FactsRecorded.class)),
              Map.entry(
                  Happening.HoldLifted.class, new Later(HOLDS, Happening.FactsRecorded.class)),
              Map.entry(
                  Happening.RetentionEnded.class, new Later(HOLDS, Happening.FactsRecorded.class)),
              Map.entry(Happening.GoesByVersion.class, later(Happening.FactsRecorded.class)),
              Map.entry(Happening.AgenciesAsked.class, later(Happening.AgenciesNamed.class)),
              Map.entry(Happening.NoticeSent.class, later(Happening.FactsRecorded.class)),
              Map.entry(Happening.FileAttached.class, later(Happening.FactsRecorded.class)),
              Map.entry(Happening.MeetingFileAttached.class, later(Happening.MeetingCalled.class)),
              Map.entry(Happening.Recommended.class, later(Happening.FactsRecorded.class)),
              Map.entry(Happening.ActionAgreed.class, later(Happening.FactsRecorded.class)),
              Map.entry(Happening.ActionReported.class, later(Happening.FactsRecorded.class)),
              Map.entry(Happening.ActionChanged.class, later(Happening.FactsRecorded.class)),
              Map.entry(Happening.ActionsReminded.class, later(Happening.FactsRecorded.class)),
              Map.entry(Happening.ActionAnswered.class, later(Happening.FactsRecorded.class)),
              Map.entry(ReadKind.ACTIONS, later(ReadKind.CASE)),
              Map.entry(ReadKind.SEARCH, new Later(DECEMBER_26, ReadKind.CASE)),
              Map.entry(ReadKind.SUBJECT_ACCESS, new Later(DECEMBER_26, ReadKind.EXPORT)),
              Map.entry(ReadKind.FILE, later(ReadKind.PAPER)),
              Map.entry(FieldKind.CHRONOLOGY, later(FieldKind.GROUP)),
              Map.entry(Happening.TakesPart.class, later(Happening.AccessGiven.class)),
              Map.entry(Happening.TakesPartNoLonger.class, later(Happening.AccessEnded.class)),
              Map.entry(Happening.MeetingMoved.class, later(Happening.MeetingCalled.class)),
              Map.entry(Happening.MeetingCalledOff.class, later(Happening.Corrected.class)),
              Map.entry(Happening.MeetingLinked.class, later(Happening.MeetingCalled.class)),
              Map.entry(Happening.MeetingAnswered.class, later(Happening.MeetingCalled.class)),
              Map.entry(Happening.MinutesSent.class, later(Happening.MeetingCalled.class)),
              Map.entry(Happening.MinutesAnswered.class, later(Happening.MeetingCalled.class)),
              Map.entry(Happening.PolicySent.class, later(Happening.PersonNamed.class)),
              Map.entry(Happening.PolicyApproved.class, later(Happening.PersonNamed.class)),
              Map.entry(Happening.PolicyReturned.class, later(Happening.PersonNamed.class)),
              Map.entry(Happening.PolicyWithdrawn.class, later(Happening.PersonNamed.class)),
              Map.entry(Happening.ReadingConfirmed.class, later(Happening.PersonNamed.class)),
              Map.entry(Happening.DatabaseRestored.class, later(Happening.PersonNamed.class)),
              Map.entry(Happening.ProgramTold.class, later(Happening.PersonNamed.class)),
              Map.entry(Happening.PersonInvited.class, later(Happening.PersonNamed.class)),
              Map.entry(Happening.InvitationAccepted.class, later(Happening.PersonNamed.class)),
              Map.entry(Happening.InvitationWithdrawn.class, later(Happening.PersonNamed.class)),
              Map.entry(
                  Happening.AccountConfirmationRequested.class,
                  new Later(DECEMBER_26, Happening.PersonNamed.class)),
              Map.entry(
                  Happening.AccountConfirmed.class,
                  new Later(DECEMBER_26, Happening.PersonNamed.class)),
              Map.entry(
                  Happening.AccountDeclined.class,
                  new Later(DECEMBER_26, Happening.PersonNamed.class)),
              Map.entry(Happening.HowToReach.class, later(Happening.PersonNamed.class)),
              Map.entry(Happening.DaysClosed.class, later(Happening.DutyDone.class)),
              Map.entry(Happening.DaysOpened.class, later(Happening.Corrected.class)),
              Map.entry(Happening.DaysAnswered.class, later(Happening.ChallengeAnswered.class))));

  /** The version that introduced a code, and the code sent to older clients instead. */
  public record Later(LocalDate since, Object before) {}

  private static Later later(Object before) {
    return new Later(DECEMBER, before);
  }

  public LaterCodes {
    all = Map.copyOf(all);
  }

  /** Returns the dates of all API versions, oldest first. */
  public SortedSet<LocalDate> dates() {
    SortedSet<LocalDate> dates = new TreeSet<>();
    dates.add(FIRST);
    dates.add(DECEMBER_26);
    all.values().forEach(later -> dates.add(later.since()));
    return dates;
  }

  /** Returns the code, or its nearest fallback in the given API version. */
  Object in(LocalDate description, Object code) {
    Later later = all.get(code);
    return later == null || !later.since().isAfter(description)
        ? code
        : in(description, later.before());
  }
}
