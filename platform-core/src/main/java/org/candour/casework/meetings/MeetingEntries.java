package org.candour.casework.meetings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.body.Mode;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.journal.ErasedValues;
import org.candour.casework.mail.Invitations;
import org.candour.casework.mail.Telling;
import org.candour.casework.request.Change;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Ids;
import org.candour.casework.store.MeetingRow;
import org.candour.casework.store.Store;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStanding;
import org.candour.engine.meetings.MeetingStanding.ItemStanding;
import org.candour.engine.retention.MeetingRecords;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.ValuesErased;
import org.candour.journal.Subject;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.time.When;

/** Handles commands on one meeting within a transaction. */
record MeetingEntries(CaseEntries cases, String body) {

  Change change() {
    return cases.change();
  }

  PartnershipId partnership() {
    return change().partnership();
  }

  Store.Tx tx() {
    return change().tx();
  }

  Instant now() {
    return change().now();
  }

  String subject() {
    return Ids.ofBody(body);
  }

  PartnershipData.Journal journal() {
    return change().data().journal(Subject.ofBody(body), subject());
  }

  BodyFile bodyFile(PartnershipData.Journal journal, Optional<String> meeting) {
    return change().data().bodyFile(body, journal, meeting, now());
  }

  /** The body's journal after a command, with the meeting id. */
  record Grown(PartnershipData.Journal journal, String meeting) {}

  Grown call(When startsAt, Mode mode) {
    PartnershipData.Journal journal = journal();
    String meeting = Ids.next(now());
    List<Entry> entries =
        admitted(
            bodyFile(journal, Optional.empty()),
            journal,
            new Happening.MeetingCalled(meeting, startsAt, mode));
    PartnershipData.Journal after = append(journal, entries);
    tx().meetings()
        .upsert(partnership(), new MeetingRow(body, meeting, startsAt.start(), "called", 0));
    new Routines(partnership(), tx(), change().data(), now()).due(body, after);
    invitations().changed(body, meeting, after);
    return new Grown(after, meeting);
  }

  Invitations invitations() {
    return new Invitations(Telling.of(change().request()));
  }

  List<Entry> admitted(BodyFile bodyFile, PartnershipData.Journal journal, Happening what) {
    return Change.admitted(
        Engine.admit(bodyFile, change().proposal(List.of(what)).notBefore(journal.entries())));
  }

  PartnershipData.Journal append(PartnershipData.Journal journal, List<Entry> entries) {
    Octets head =
        change().writer().append(subject(), entries, journal.head(), change().caller().framework());
    List<Entry> all = new ArrayList<>(journal.entries());
    all.addAll(entries);
    return new PartnershipData.Journal(all, head);
  }

  /** Erases the values if the engine accepts the command, and returns the reloaded journal. */
  PartnershipData.Journal erase(PartnershipData.Journal journal, Command.Erase it) {
    return eraseValues(journal, ErasedValues.what(it, journal.entries()));
  }

  PartnershipData.Journal eraseValues(PartnershipData.Journal journal, ValuesErased what) {
    what.erased().stream()
        .flatMap(value -> MeetingRecords.casesOf(value, journal.entries()).stream())
        .distinct()
        .forEach(this::mayLoseNotes);
    return erase(journal, List.of(what));
  }

  /**
   * Notes about a case in the minutes belong to that case, so erasing them requires access to it
   * and no hold on it.
   */
  private void mayLoseNotes(String caseId) {
    if (!change().request().opens(caseId)) {
      throw noSuchItem();
    }
    Optional<Reason> held = Engine.held(change().data().caseFile(caseId, now()).caseFile());
    if (held.isPresent() && change().caller().runs()) {
      throw new Undone(new Outcome.Refused<>(List.of(held.get())));
    }
  }

  PartnershipData.Journal erase(PartnershipData.Journal journal, List<Happening> what) {

    append(
        journal,
        Change.admitted(
            Engine.admit(bodyFile(journal, Optional.empty()), change().proposal(what))));
    new ErasedValues(partnership(), tx()).remove(subject(), journal.entries(), what, now());
    return journal();
  }

  Grown on(String meeting, PartnershipData.Journal journal, Command.OnMeeting command) {
    BodyFile bodyFile = bodyFile(journal, Optional.of(meeting));
    MeetingStanding standing =
        Engine.assess(bodyFile, meeting, asOf())
            .orElseThrow(() -> new Undone(new Outcome.NotFound<>("meeting")));
    AttendanceEntries attendance = new AttendanceEntries(this, meeting);
    ItemEntries items = new ItemEntries(this, standing, bodyFile, journal);
    MeetingChanges changes = new MeetingChanges(this, standing, bodyFile, journal);
    item(command)
        .map(id -> standing.item(id).orElseThrow(MeetingEntries::noSuchItem))
        .ifPresent(item -> told(item, standing, command));
    if (command instanceof Command.Erase it) {
      return new Grown(erase(journal, it), meeting);
    }
    if (command instanceof Command.MoveMeeting it) {
      return new Grown(changes.move(it), meeting);
    }
    if (command instanceof Command.CallOffMeeting it) {
      return new Grown(changes.callOff(it), meeting);
    }
    if (command instanceof Command.LinkMeeting it) {
      return new Grown(linked(it, bodyFile, journal, meeting), meeting);
    }
    if (command instanceof Command.AnswerInvitation it) {
      return new Grown(answered(it, bodyFile, journal, meeting), meeting);
    }
    if (command instanceof Command.Invite it) {
      return new Grown(items.invite(it), meeting);
    }
    if (command instanceof Command.EndInvitation it) {
      return new Grown(items.endInvitation(it), meeting);
    }
    if (command instanceof Command.ListItem it) {
      return new Grown(items.list(it), meeting);
    }
    if (command instanceof Command.DecideItem it) {
      return new Grown(items.decide(it), meeting);
    }
    if (command instanceof Command.DisagreeOnItem it) {
      return new Grown(items.disagree(it), meeting);
    }
    if (command instanceof Command.AttendOtherwise it) {
      return new Grown(attendance.otherwise(it, bodyFile, journal), meeting);
    }
    return new Grown(
        command instanceof Command.CorrectAttendance it
            ? attendance.correct(it, bodyFile, journal)
            : attendance.record(command, bodyFile, journal),
        meeting);
  }

  private PartnershipData.Journal linked(
      Command.LinkMeeting it, BodyFile bodyFile, PartnershipData.Journal journal, String meeting) {
    Value link = it.link().isBlank() ? new Value.NotKnown() : new Value.Text(it.link().strip());
    Happening linked =
        new Happening.MeetingLinked(meeting, Map.of(Happening.MeetingLinked.LINK, link));
    PartnershipData.Journal after = append(journal, admitted(bodyFile, journal, linked));
    invitations().changed(body, meeting, after);
    return after;
  }

  /** Records the response. A deputy attending instead is sent the invitation. */
  private PartnershipData.Journal answered(
      Command.AnswerInvitation it,
      BodyFile bodyFile,
      PartnershipData.Journal journal,
      String meeting) {
    change().known(it.person());
    Happening answered =
        new Happening.MeetingAnswered(meeting, it.person(), it.comes(), it.deputy());
    PartnershipData.Journal after = append(journal, admitted(bodyFile, journal, answered));
    invitations().invite(it.deputy().stream().toList(), body, meeting, after.entries());
    return after;
  }

  private static Optional<String> item(Command.OnMeeting command) {
    if (command instanceof Command.DecideItem it) {
      return Optional.of(it.item());
    }
    if (command instanceof Command.DisagreeOnItem it) {
      return Optional.of(it.item());
    }
    if (command instanceof Command.Invite it) {
      return Optional.of(it.item());
    }
    if (command instanceof Command.EndInvitation it) {
      return Optional.of(it.item());
    }
    return command instanceof Command.DeclareInterest it
        ? Optional.of(it.item())
        : Optional.empty();
  }

  /**
   * Refuses an item that the caller cannot see as if it did not exist. A person who is only invited
   * to an item may declare an interest in it, and nothing else.
   */
  private void told(ItemStanding item, MeetingStanding standing, Command.OnMeeting command) {
    if (command instanceof Command.DeclareInterest
        && new VisibleItems(change().request()).told(item, standing)) {
      return;
    }
    List<Reason> against =
        change()
            .request()
            .open(caseOf(item))
            .map(Request.Opened::against)
            .orElseThrow(MeetingEntries::noSuchItem);
    if (!against.isEmpty()) {
      throw new Undone(new Outcome.Refused<>(against));
    }
  }

  /** Returns the refusal used both for a missing item and for one hidden from the caller. */
  static Undone noSuchItem() {
    return new Undone(
        new Outcome.Refused<>(
            List.of(
                Reason.integrity("item", "This meeting shows you no such item on its agenda.")
                    .toMend("Choose one of the items that the meeting shows you."))));
  }

  CaseRow caseOf(ItemStanding item) {
    return tx().cases()
        .byId(partnership(), item.caseId())
        .orElseThrow(() -> new Undone(new Outcome.NotFound<>("case")));
  }

  /**
   * Returns the time at which to assess the meeting. A late report uses the time of the event,
   * because attendees may have left since.
   */
  private Instant asOf() {
    return notAfterNow(change().happened());
  }

  Instant notAfterNow(When when) {
    return when.last().isAfter(now()) ? now() : when.last();
  }
}
