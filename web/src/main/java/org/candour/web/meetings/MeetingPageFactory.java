package org.candour.web.meetings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingView.Candidate;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.packs.PackStatus;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent.MeetingCalledOff;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;
import org.candour.web.meetings.bodies.BodyPage;

/** Builds the view model of a meeting. */
record MeetingPageFactory(MeetingView view, Optional<BusinessView> business, FormData formData) {

  /**
   * Builds the page.
   *
   * @param emailWarning who is not emailed about this meeting; empty if everyone is
   */
  MeetingPage page(Instant now, PackStatus pack, String emailWarning) {
    Caller caller = view.caller();
    String address = MeetingPage.address(view);
    return new MeetingPage(
        view.status().bodyName(),
        address,
        BodyPage.url(caller, view.status().body()),
        schedule(now),
        access(now),
        PapersPanel.of(view.canSeePapers() ? pack : PackStatus.NONE, caller, address),
        DeclarationLinks.forCases(caller, view.undeclaredCases(caller.user().person()), address),
        emailWarning,
        RsvpPanel.of(view, formData, now),
        agenda(now),
        attendance(address),
        ChairPanel.of(view, formData));
  }

  private MeetingPage.Schedule schedule(Instant now) {
    MeetingStatus status = view.status();
    return new MeetingPage.Schedule(
        status.startsAt().displayText(),
        view.closed().orElse(""),
        status.mode() == MeetingMode.REMOTE,
        cancellationReason(),
        view.hasBegun(now),
        !now.isBefore(LondonTime.startOf(status.startsAt().day())),
        view.isOver(now));
  }

  private MeetingPage.Access access(Instant now) {
    return new MeetingPage.Access(
        view.permissions().canChange(),
        view.canRecordAttendance(),
        view.permissions().canSeeFiles(),
        view.canSeeMinutes(now),
        view.caller().canManageMeetings());
  }

  private MeetingPage.Agenda agenda(Instant now) {
    return new MeetingPage.Agenda(
        view.status().items().stream().map(item -> AgendaItemPanel.of(item, view, now)).toList(),
        BodyPage.items(view.agenda()),
        business.map(BusinessPanel::of).stream().toList());
  }

  private MeetingPage.Attendance attendance(String address) {
    return new MeetingPage.Attendance(
        people(true),
        people(false),
        view.status().left().stream().map(attendee -> name(attendee.person())).distinct().toList(),
        new MeetingArrivals(view, address).list(),
        undeclared(address));
  }

  private List<MeetingPage.Undeclared> undeclared(String address) {
    Caller caller = view.caller();
    List<MeetingPage.Undeclared> others = new ArrayList<>();
    for (MeetingView.CaseLabel label : view.cases().values()) {
      for (PersonId person : label.undeclared()) {
        if (!person.equals(caller.user().person())) {
          String recordUrl =
              view.canDeclareForOthers()
                  ? DeclarationLinks.onBehalfOf(caller, person, label.reference(), address)
                  : "";
          others.add(new MeetingPage.Undeclared(name(person), label.reference(), recordUrl));
        }
      }
    }
    return others;
  }

  /** Returns the reason why the meeting was cancelled, or empty if it was not. */
  private String cancellationReason() {
    return view.history().stream()
        .map(JournalEntry::event)
        .filter(MeetingCalledOff.class::isInstance)
        .map(MeetingPageFactory::reason)
        .findFirst()
        .orElse("");
  }

  private static String reason(JournalEvent event) {
    Value reason = event.answers().get("reason");
    if (reason == null) {
      return "The reason is shown only to members of the meeting.";
    }
    return reason.open() instanceof Value.Text text ? text.text() : "The reason has been erased.";
  }

  private List<MeetingPage.Person> people(boolean seated) {
    return view.maySit().stream()
        .filter(c -> c.seats().isEmpty() != seated)
        .map(this::person)
        .toList();
  }

  private MeetingPage.Person person(Candidate candidate) {
    Optional<Attendee> here = AttendanceForm.findPresent(view, new PersonId(candidate.person()));
    return new MeetingPage.Person(
        candidate.person(),
        candidate.name(),
        capacity(candidate),
        String.join("; ", candidate.seats()),
        where(candidate, here),
        Stream.of(AttendanceClass.values())
            .filter(c -> !c.seated() || !candidate.seats().isEmpty())
            .map(c -> pick(c, candidate, here))
            .toList());
  }

  private static String capacity(Candidate candidate) {
    return !candidate.seats().isEmpty()
            || candidate.agency().isEmpty()
            || candidate.capacity().contains(candidate.agency())
        ? candidate.capacity()
        : candidate.capacity() + ", " + candidate.agency();
  }

  private String where(Candidate candidate, Optional<Attendee> here) {
    String sent = formData.text(AttendanceForm.WHERE + candidate.person());
    if (!sent.isEmpty()) {
      return sent;
    }
    return here.map(a -> a.mode() == MeetingMode.REMOTE ? "online" : "room")
        .orElse(AttendanceForm.AWAY);
  }

  private Pick pick(AttendanceClass attendanceClass, Candidate candidate, Optional<Attendee> here) {
    String sent = formData.text(AttendanceForm.AS + candidate.person());
    AttendanceClass now = here.map(Attendee::as).orElse(AttendanceForm.defaultClass(candidate));
    return new Pick(
        attendanceClass.name(),
        label(attendanceClass),
        sent.isEmpty() ? attendanceClass == now : attendanceClass.name().equals(sent));
  }

  static String label(AttendanceClass attendanceClass) {
    return switch (attendanceClass) {
      case MEMBER -> "Member";
      case DEPUTY -> "Deputy";
      case IN_ATTENDANCE -> "In attendance";
      case INVITEE -> "Invited";
      case PRESENTER -> "Presenting";
    };
  }

  private String name(PersonId person) {
    return PersonNames.nameOf(view.names(), person);
  }
}
