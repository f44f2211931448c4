package org.candour.web.meetings;

import java.time.Instant;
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
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;
import org.candour.web.meetings.bodies.BodyPage;

/** Builds the view model of a meeting. */
record MeetingPageFactory(
    MeetingView view, Optional<BusinessView> business, Caller caller, FormData formData) {

  MeetingPageFactory(MeetingView view, Caller caller, FormData formData) {
    this(view, Optional.empty(), caller, formData);
  }

  /**
   * Builds the page.
   *
   * @param emailWarning who is not emailed about this meeting; empty if everyone is
   */
  MeetingPage page(List<FieldError> errors, Instant now, PackStatus pack, String emailWarning) {
    MeetingStatus status = view.status();
    String address = MeetingPage.address(caller, status.body(), status.meeting());
    List<MeetingPage.Person> others = people(false);
    return new MeetingPage(
        status.bodyName(),
        status.startsAt().displayText(),
        view.closed().orElse(""),
        status.mode() == MeetingMode.REMOTE
            ? "Online only"
            : "In person, with the option to join online",
        address,
        cancelled(),
        view.mayChange(),
        !now.isBefore(status.startsAt().start()),
        !now.isBefore(LondonTime.startOf(status.startsAt().day())),
        !now.isBefore(LondonTime.endOf(status.startsAt().day())),
        view.canManage() && (caller.inBusinessUnit() || !caller.scrutineer()),
        view.files(),
        view.canManage() && !status.cancelled() && !now.isBefore(status.startsAt().start()),
        caller.inBusinessUnit(),
        PapersPanel.of(
            view.canManage()
                    || view.cases().values().stream().anyMatch(MeetingView.CaseLabel::opens)
                ? pack
                : PackStatus.NONE,
            caller,
            address),
        DeclarationLinks.forCases(caller, view.undeclaredCases(caller.user().person()), address),
        undeclared(address),
        emailWarning,
        RsvpPanel.of(view, formData, errors, now),
        status.items().stream()
            .map(i -> AgendaItemPanel.of(i, view, caller, address, now))
            .toList(),
        BodyPage.items(view.agenda()),
        business.map(BusinessPanel::of).stream().toList(),
        BodyPage.url(caller, status.body()),
        people(true),
        others,
        (int) others.stream().filter(person -> !person.where().equals(AttendanceForm.AWAY)).count(),
        status.left().stream().map(a -> name(a.person())).distinct().toList(),
        new MeetingArrivals(view, address).list(),
        ChairPanel.of(view, formData, errors),
        ErrorSummary.of(errors));
  }

  private List<MeetingPage.Undeclared> undeclared(String address) {
    return view.cases().values().stream()
        .flatMap(
            label ->
                label.undeclared().stream()
                    .filter(person -> !person.equals(caller.user().person()))
                    .map(
                        person ->
                            new MeetingPage.Undeclared(
                                name(person),
                                label.reference(),
                                caller.inBusinessUnit() && !caller.closed()
                                    ? DeclarationLinks.onBehalfOf(
                                        caller, person, label.reference(), address)
                                    : "")))
        .toList();
  }

  /** Returns the reason why the meeting was cancelled, or empty if it was not. */
  private String cancelled() {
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
