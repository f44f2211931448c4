package org.candour.api.json;

import java.time.LocalDate;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.candour.application.store.ReadKind;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.JournalEvent;

/**
 * Fallbacks for codes added after the first API version, keyed by enum constant or class. A client
 * may fail on an unknown code, so it receives the nearest code that exists in its version.
 */
public record ApiVersionFallbacks(Map<Object, Fallback> all) {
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
  public static final ApiVersionFallbacks TODAY =
      new ApiVersionFallbacks(
          Map.ofEntries(
              Map.entry(JournalEvent.Agreed.class, fallbackTo(JournalEvent.DeclarationsMade.class)),
              Map.entry(
                  JournalEvent.AnswerAgreed.class, fallbackTo(JournalEvent.AccessAsked.class)),
              Map.entry(
                  JournalEvent.RecordAnswered.class,
                  fallbackTo(JournalEvent.ChallengeAnswered.class)),
              Map.entry(
                  JournalEvent.SittingCalledOff.class, fallbackTo(JournalEvent.Corrected.class)),
              Map.entry(JournalEvent.CaseSetAside.class, fallbackTo(JournalEvent.Corrected.class)),
              Map.entry(
                  JournalEvent.HoldPlaced.class,
                  new Fallback(HOLDS, JournalEvent.FactsRecorded.class)),
              Map.entry(
                  JournalEvent.HoldLifted.class,
                  new Fallback(HOLDS, JournalEvent.FactsRecorded.class)),
              Map.entry(
                  JournalEvent.RetentionEnded.class,
                  new Fallback(HOLDS, JournalEvent.FactsRecorded.class)),
              Map.entry(
                  JournalEvent.GoesByVersion.class, fallbackTo(JournalEvent.FactsRecorded.class)),
              Map.entry(
                  JournalEvent.AgenciesAsked.class, fallbackTo(JournalEvent.AgenciesNamed.class)),
              Map.entry(
                  JournalEvent.NoticeSent.class, fallbackTo(JournalEvent.FactsRecorded.class)),
              Map.entry(
                  JournalEvent.FileAttached.class, fallbackTo(JournalEvent.FactsRecorded.class)),
              Map.entry(
                  JournalEvent.MeetingFileAttached.class,
                  fallbackTo(JournalEvent.MeetingCalled.class)),
              Map.entry(
                  JournalEvent.Recommended.class, fallbackTo(JournalEvent.FactsRecorded.class)),
              Map.entry(
                  JournalEvent.ActionAgreed.class, fallbackTo(JournalEvent.FactsRecorded.class)),
              Map.entry(
                  JournalEvent.ActionReported.class, fallbackTo(JournalEvent.FactsRecorded.class)),
              Map.entry(
                  JournalEvent.ActionChanged.class, fallbackTo(JournalEvent.FactsRecorded.class)),
              Map.entry(
                  JournalEvent.ActionsReminded.class, fallbackTo(JournalEvent.FactsRecorded.class)),
              Map.entry(
                  JournalEvent.ActionAnswered.class, fallbackTo(JournalEvent.FactsRecorded.class)),
              Map.entry(ReadKind.ACTIONS, fallbackTo(ReadKind.CASE)),
              Map.entry(ReadKind.SEARCH, new Fallback(DECEMBER_26, ReadKind.CASE)),
              Map.entry(ReadKind.SUBJECT_ACCESS, new Fallback(DECEMBER_26, ReadKind.EXPORT)),
              Map.entry(ReadKind.FILE, fallbackTo(ReadKind.PAPER)),
              Map.entry(FieldKind.CHRONOLOGY, fallbackTo(FieldKind.GROUP)),
              Map.entry(JournalEvent.TakesPart.class, fallbackTo(JournalEvent.AccessGiven.class)),
              Map.entry(
                  JournalEvent.TakesPartNoLonger.class, fallbackTo(JournalEvent.AccessEnded.class)),
              Map.entry(
                  JournalEvent.MeetingMoved.class, fallbackTo(JournalEvent.MeetingCalled.class)),
              Map.entry(
                  JournalEvent.MeetingCalledOff.class, fallbackTo(JournalEvent.Corrected.class)),
              Map.entry(
                  JournalEvent.MeetingLinked.class, fallbackTo(JournalEvent.MeetingCalled.class)),
              Map.entry(
                  JournalEvent.MeetingAnswered.class, fallbackTo(JournalEvent.MeetingCalled.class)),
              Map.entry(
                  JournalEvent.MinutesSent.class, fallbackTo(JournalEvent.MeetingCalled.class)),
              Map.entry(
                  JournalEvent.MinutesAnswered.class, fallbackTo(JournalEvent.MeetingCalled.class)),
              Map.entry(JournalEvent.PolicySent.class, fallbackTo(JournalEvent.PersonNamed.class)),
              Map.entry(
                  JournalEvent.PolicyApproved.class, fallbackTo(JournalEvent.PersonNamed.class)),
              Map.entry(
                  JournalEvent.PolicyReturned.class, fallbackTo(JournalEvent.PersonNamed.class)),
              Map.entry(
                  JournalEvent.PolicyWithdrawn.class, fallbackTo(JournalEvent.PersonNamed.class)),
              Map.entry(
                  JournalEvent.ReadingConfirmed.class, fallbackTo(JournalEvent.PersonNamed.class)),
              Map.entry(
                  JournalEvent.DatabaseRestored.class, fallbackTo(JournalEvent.PersonNamed.class)),
              Map.entry(JournalEvent.ProgramTold.class, fallbackTo(JournalEvent.PersonNamed.class)),
              Map.entry(
                  JournalEvent.PersonInvited.class, fallbackTo(JournalEvent.PersonNamed.class)),
              Map.entry(
                  JournalEvent.InvitationAccepted.class,
                  fallbackTo(JournalEvent.PersonNamed.class)),
              Map.entry(
                  JournalEvent.InvitationWithdrawn.class,
                  fallbackTo(JournalEvent.PersonNamed.class)),
              Map.entry(
                  JournalEvent.AccountConfirmationRequested.class,
                  new Fallback(DECEMBER_26, JournalEvent.PersonNamed.class)),
              Map.entry(
                  JournalEvent.AccountConfirmed.class,
                  new Fallback(DECEMBER_26, JournalEvent.PersonNamed.class)),
              Map.entry(
                  JournalEvent.AccountDeclined.class,
                  new Fallback(DECEMBER_26, JournalEvent.PersonNamed.class)),
              Map.entry(JournalEvent.HowToReach.class, fallbackTo(JournalEvent.PersonNamed.class)),
              Map.entry(JournalEvent.DaysClosed.class, fallbackTo(JournalEvent.DutyDone.class)),
              Map.entry(JournalEvent.DaysOpened.class, fallbackTo(JournalEvent.Corrected.class)),
              Map.entry(
                  JournalEvent.DaysAnswered.class,
                  fallbackTo(JournalEvent.ChallengeAnswered.class))));

  /** The version that introduced a code, and the code sent to older clients instead. */
  public record Fallback(LocalDate since, Object before) {}

  private static Fallback fallbackTo(Object before) {
    return new Fallback(DECEMBER, before);
  }

  public ApiVersionFallbacks {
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
  Object resolve(LocalDate apiVersion, Object code) {
    Fallback later = all.get(code);
    return later == null || !later.since().isAfter(apiVersion)
        ? code
        : resolve(apiVersion, later.before());
  }
}
