package org.candour.application.meetings;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AgendaEvent.ItemConcluded;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.validation.KnownEntry;

/**
 * Handles attendance commands for one meeting: arrivals, departures, taking the chair, declaring an
 * interest and corrections.
 */
record AttendanceCommandHandler(MeetingCommandHandler work, String meeting) {

  private JournalEvent toEvent(MeetingCommand command) {
    if (command instanceof AttendanceCommand.Arrive arrive) {
      work.change().requireKnownPerson(arrive.person());
      return new AttendanceEvent.Arrived(
          meeting,
          arrive.person(),
          agency(arrive.person()),
          arrive.seat(),
          arrive.as(),
          arrive.mode());
    }
    if (command instanceof AttendanceCommand.Depart depart) {
      return new AttendanceEvent.Departed(meeting, depart.person());
    }
    if (command instanceof AttendanceCommand.TakeChair takeChair) {
      return new AttendanceEvent.ChairTaken(meeting, takeChair.person());
    }
    AgendaCommand.DeclareInterest declareInterest = (AgendaCommand.DeclareInterest) command;
    work.change().requireKnownPerson(declareInterest.person());
    return new AgendaEvent.InterestDeclared(
        meeting, declareInterest.item(), declareInterest.person());
  }

  /** Changes how a person attends by recording a departure and a new arrival in one transaction. */
  PartnershipData.StoredJournal changeAttendance(
      AttendanceCommand.ChangeAttendance attendOtherwise,
      BodyFile bodyFile,
      PartnershipData.StoredJournal journal) {
    JournalEvent left = toEvent(new AttendanceCommand.Depart(attendOtherwise.as().person()));
    PartnershipData.StoredJournal after =
        work.append(journal, work.accept(bodyFile, journal, left));
    BodyFile without = work.bodyFile(after, Optional.of(meeting));
    EventTime happened = work.change().happened();
    return updateCases(
        work.append(after, work.accept(without, after, toEvent(attendOtherwise.as()))),
        (item, settled) -> !settled.last().isBefore(happened.start()));
  }

  private Optional<String> agency(PersonId person) {
    return work.change().data().appointments().heldBy(person, LondonTime.dayOf(work.now())).stream()
        .map(Appointment::agency)
        .filter(agency -> !agency.equals(Appointment.NO_AGENCY))
        .findFirst();
  }

  /**
   * Withdraws the incorrect entry, and records the corrected attendance in every case whose
   * decision depends on it.
   */
  PartnershipData.StoredJournal correct(
      AttendanceCommand.CorrectAttendance correctAttendance,
      BodyFile bodyFile,
      PartnershipData.StoredJournal journal) {
    JournalEvent withdrawn = Corrected.withdrawalOf(correctAttendance.sequence());
    List<JournalEntry> accepted = work.accept(bodyFile, journal, withdrawn);
    EventTime happened =
        bodyFile
            .journal()
            .find(correctAttendance.sequence())
            .filter(
                known -> known.event() instanceof AttendanceEvent e && e.meeting().equals(meeting))
            .map(KnownEntry::happened)
            .orElseThrow(
                () ->
                    RollbackException.refused(
                        Reason.integrity(
                                "place", "That entry is not part of this meeting’s attendance.")
                            .withRemedy("Select the entry that is wrong.")));
    return updateCases(
        work.append(journal, accepted),
        (item, settled) -> !settled.last().isBefore(happened.start()));
  }

  /**
   * Records an arrival, departure, change of chair or interest. If it affects an item that has
   * already been concluded, that item's case is updated.
   */
  PartnershipData.StoredJournal record(
      MeetingCommand command, BodyFile bodyFile, PartnershipData.StoredJournal journal) {
    JournalEvent event = toEvent(command);
    EventTime happened = work.change().happened();
    List<JournalEntry> inBody = work.accept(bodyFile, journal, event);
    if (event instanceof AgendaEvent.InterestDeclared interest) {
      declareConflict(interest, bodyFile);
      return updateCases(
          work.append(journal, inBody),
          (item, settled) -> interest.item().equals(item),
          item -> {});
    }
    return updateCases(
        work.append(journal, inBody),
        (item, settled) -> !settled.last().isBefore(happened.start()));
  }

  /**
   * Records an interest in an item as a conflict of interest in its case, which removes the
   * person's access.
   *
   * <p>If the conflict cannot be declared, the person only stands aside. That happens when a user
   * other than a chair declares it for another person, or when it concerns the last member of the
   * business unit with access.
   */
  private void declareConflict(AgendaEvent.InterestDeclared interest, BodyFile bodyFile) {
    Engine.assess(bodyFile, meeting, work.now())
        .flatMap(status -> status.item(interest.item()))
        .ifPresent(
            item -> {
              CaseRow row = work.caseOf(item);
              LoadedCase file = work.change().data().cases().load(row.id(), work.now());
              if (!AccessEngine.access(file.caseFile()).excluded().containsKey(interest.person())) {
                work.cases()
                    .appendIfAccepted(
                        row,
                        file.journal(),
                        List.of(new AccessEvent.ConflictDeclared(interest.person(), Map.of())));
              }
            });
  }

  /**
   * Records the attendance at decision time in the cases of the matching items. This may invalidate
   * a decision, so it requires a member of the business unit with access to the case.
   */
  private PartnershipData.StoredJournal updateCases(
      PartnershipData.StoredJournal after, BiPredicate<String, EventTime> filter) {
    return updateCases(after, filter, this::requirePermission);
  }

  private void requirePermission(ItemStanding item) {
    CaseCommandHandler cases = work.cases();
    boolean allowed =
        cases.context().caller().inBusinessUnit()
            && work.change().request().open(work.caseOf(item)).isPresent();
    if (!allowed) {
      throw RollbackException.refused(
          Reason.authority(
                  "Only the business unit can change the attendance once a decision has been recorded.")
              .withRemedy(
                  "Ask a member of the business unit who has access to every case on the agenda."));
    }
  }

  private PartnershipData.StoredJournal updateCases(
      PartnershipData.StoredJournal after,
      BiPredicate<String, EventTime> filter,
      Consumer<ItemStanding> first) {
    BodyFile corrected = work.bodyFile(after, Optional.of(meeting));
    concluded(after)
        .forEach(
            (item, when) -> {
              if (filter.test(item, when)) {
                Engine.assess(corrected, meeting, work.notAfterNow(when))
                    .flatMap(status -> status.item(item))
                    .ifPresent(
                        standing -> {
                          first.accept(standing);
                          updateCase(standing, after);
                        });
              }
            });
    return after;
  }

  /** Returns when each item of the meeting was last concluded. */
  private Map<String, EventTime> concluded(PartnershipData.StoredJournal journal) {
    Map<String, EventTime> concluded = new LinkedHashMap<>();
    for (JournalEntry entry : journal.entries()) {
      if (entry.event() instanceof ItemConcluded itemConcluded
          && itemConcluded.meeting().equals(meeting)) {
        concluded.put(itemConcluded.item(), entry.metadata().happened());
      }
    }
    return concluded;
  }

  private void updateCase(ItemStanding item, PartnershipData.StoredJournal after) {
    CaseRow row = work.caseOf(item);
    JournalEvent correction =
        new DecisionEvent.AttendanceCorrected(
            item.review(),
            item.step(),
            work.body(),
            meeting,
            item.item(),
            AgendaItemCommandHandler.sitting(item, after));
    CaseCommandHandler cases = work.cases();
    cases.append(
        row,
        cases.context().data().journal(JournalSubject.ofCase(row.id()), row.id()),
        List.of(correction));
  }
}
