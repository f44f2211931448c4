package org.candour.casework.meetings;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.candour.body.appointment.Appointment;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Undone;
import org.candour.casework.store.CaseRow;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStanding.ItemStanding;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.ItemConcluded;
import org.candour.journal.Subject;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.time.When;

/**
 * Handles attendance commands for one meeting: arrivals, departures, taking the chair, declaring an
 * interest and corrections.
 */
record AttendanceEntries(MeetingEntries work, String meeting) {

  private Happening comingOrGoing(Command.OnMeeting command) {
    if (command instanceof Command.Arrive it) {
      work.change().known(it.person());
      return new Happening.Arrived(
          meeting, it.person(), agency(it.person()), it.seat(), it.as(), it.mode());
    }
    if (command instanceof Command.Depart it) {
      return new Happening.Departed(meeting, it.person());
    }
    if (command instanceof Command.TakeChair it) {
      return new Happening.ChairTaken(meeting, it.person());
    }
    Command.DeclareInterest it = (Command.DeclareInterest) command;
    work.change().known(it.person());
    return new Happening.InterestDeclared(meeting, it.item(), it.person());
  }

  /** Changes how a person attends by recording a departure and a new arrival in one transaction. */
  PartnershipData.Journal otherwise(
      Command.AttendOtherwise it, BodyFile bodyFile, PartnershipData.Journal journal) {
    Happening left = comingOrGoing(new Command.Depart(it.as().person()));
    PartnershipData.Journal after = work.append(journal, work.admitted(bodyFile, journal, left));
    BodyFile without = work.bodyFile(after, Optional.of(meeting));
    When happened = work.change().happened();
    return told(
        work.append(after, work.admitted(without, after, comingOrGoing(it.as()))),
        (item, settled) -> !settled.last().isBefore(happened.start()));
  }

  private Optional<String> agency(PersonId person) {
    return work.change().data().appointments().heldBy(person, Civil.dayOf(work.now())).stream()
        .map(Appointment::agency)
        .findFirst();
  }

  /**
   * Withdraws the incorrect entry, and records the corrected attendance in every case whose
   * decision depends on it.
   */
  PartnershipData.Journal correct(
      Command.CorrectAttendance it, BodyFile bodyFile, PartnershipData.Journal journal) {
    Happening withdrawn =
        new Corrected(
            it.place(), Corrected.WITHDRAWN, Map.of(Corrected.WITHDRAWN, new Value.YesNo(true)));
    return told(
        work.append(journal, work.admitted(bodyFile, journal, withdrawn)), (item, settled) -> true);
  }

  /**
   * Records an arrival, departure, change of chair or interest. If it affects an item that has
   * already been concluded, that item's case is updated.
   */
  PartnershipData.Journal record(
      Command.OnMeeting command, BodyFile bodyFile, PartnershipData.Journal journal) {
    Happening what = comingOrGoing(command);
    When happened = work.change().happened();
    List<Entry> inBody = work.admitted(bodyFile, journal, what);
    if (what instanceof Happening.InterestDeclared interest) {
      conflict(interest, bodyFile);
      return told(
          work.append(journal, inBody),
          (item, settled) -> interest.item().equals(item),
          item -> {});
    }
    return told(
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
  private void conflict(Happening.InterestDeclared interest, BodyFile bodyFile) {
    Engine.assess(bodyFile, meeting, work.now())
        .flatMap(standing -> standing.item(interest.item()))
        .ifPresent(
            item -> {
              CaseRow row = work.caseOf(item);
              PartnershipData.Loaded file = work.change().data().caseFile(row.id(), work.now());
              if (!Engine.access(file.caseFile()).excluded().containsKey(interest.person())) {
                work.cases()
                    .appendIfAdmitted(
                        row,
                        file.journal(),
                        List.of(new Happening.ConflictDeclared(interest.person(), Map.of())));
              }
            });
  }

  /**
   * Records the attendance at decision time in the cases of the matching items. This may invalidate
   * a decision, so it requires a member of the business unit with access to the case.
   */
  private PartnershipData.Journal told(
      PartnershipData.Journal after, BiPredicate<String, When> which) {
    return told(after, which, this::mayTell);
  }

  private void mayTell(ItemStanding item) {
    CaseEntries cases = work.cases();
    boolean may =
        cases.change().caller().runs()
            && work.change().request().open(work.caseOf(item)).isPresent();
    if (!may) {
      throw new Undone(
          new Outcome.Refused<>(
              List.of(
                  Reason.authority(
                          "This meeting has decided something that rests on who was there. What"
                              + " changes that afterwards is recorded by the business unit.")
                      .toMend(
                          "Ask somebody of the business unit to whom everything on the agenda is"
                              + " open to record it."))));
    }
  }

  private PartnershipData.Journal told(
      PartnershipData.Journal after,
      BiPredicate<String, When> which,
      Consumer<ItemStanding> first) {
    BodyFile corrected = work.bodyFile(after, Optional.of(meeting));
    concluded(after)
        .forEach(
            (item, when) -> {
              if (which.test(item, when)) {
                Engine.assess(corrected, meeting, work.notAfterNow(when))
                    .flatMap(standing -> standing.item(item))
                    .ifPresent(
                        standing -> {
                          first.accept(standing);
                          tell(standing, after);
                        });
              }
            });
    return after;
  }

  /** Returns when each item of the meeting was last concluded. */
  private Map<String, When> concluded(PartnershipData.Journal journal) {
    Map<String, When> concluded = new LinkedHashMap<>();
    for (Entry entry : journal.entries()) {
      if (entry.what() instanceof ItemConcluded it && it.meeting().equals(meeting)) {
        concluded.put(it.item(), entry.stamp().happened());
      }
    }
    return concluded;
  }

  private void tell(ItemStanding item, PartnershipData.Journal after) {
    CaseRow row = work.caseOf(item);
    Happening told =
        new Happening.AttendanceCorrected(
            item.review(),
            item.step(),
            work.body(),
            meeting,
            item.item(),
            ItemEntries.sitting(item, after));
    CaseEntries cases = work.cases();
    cases.append(
        row, cases.change().data().journal(Subject.ofCase(row.id()), row.id()), List.of(told));
  }
}
