package org.candour.web.meetings.sitting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.packs.PackStatus;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent.MeetingCancelled;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.AgendaOrder.Direction;
import org.candour.engine.meetings.ConflictOutlook;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.Link;
import org.candour.web.common.form.FormData;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.meetings.PapersPanel;
import org.candour.web.meetings.RsvpPanel;
import org.candour.web.meetings.bodies.BodyPage;
import org.candour.web.meetings.business.ItemPage;
import org.candour.web.meetings.decision.DecisionPage;

/** Builds the view model of a meeting. */
record MeetingPageFactory(MeetingScreen screen, PackStatus pack, String emailWarning) {

  private MeetingView view() {
    return screen.view();
  }

  SittingPage page(
      FormData data, String notice, Optional<DecisionPage> decision, Optional<ItemPage> business) {
    String address = MeetingPage.address(view());
    PapersPanel papers =
        view().canSeePapers() && !view().status().cancelled() && !screen.agenda().isEmpty()
            ? PapersPanel.of(pack, view().caller(), address)
            : new PapersPanel("", Link.to("", ""));
    Optional<CaseItemPanel> inCase =
        screen.openCase().map(item -> CaseItemPanel.of(view(), item, pack));
    return new SittingPage(
        view().status().bodyName(),
        address,
        screen.open().map(AgendaEntry::url).orElse(address + "/attendance"),
        notice,
        schedule(),
        new SittingPage.Preparation(
            papers,
            DeclarationLinks.forCases(
                view().caller(), view().undeclaredCases(view().caller().user().person()), address),
            undeclared(address),
            view().isOver(screen.now()) ? "" : emailWarning,
            conflicts(),
            RsvpPanel.of(view(), data, screen.now())),
        screen.takesAttendance() ? List.of(AttendanceTable.of(screen, data)) : List.of(),
        QuorumCard.of(screen),
        mayWithdraw(inCase),
        agenda(address),
        new SittingPage.OpenItem(
            screen.open().stream().toList(),
            inCase.stream().toList(),
            decision.stream().toList(),
            business.stream().toList()),
        links(address, papers),
        more(address));
  }

  private List<String> conflicts() {
    return screen.agenda().stream()
        .flatMap(
            entry ->
                Stream.ofNullable(view().caseItems().conflicts().get(entry.id()))
                    .map(outlook -> conflict(outlook, entry)))
        .toList();
  }

  private String conflict(ConflictOutlook outlook, AgendaEntry entry) {
    String who =
        Sentence.and(outlook.conflicted().stream().map(this::name).toList())
            + Plural.choose(outlook.conflicted().size(), " has", " have")
            + " a conflict of interest in item "
            + entry.number()
            + ", and cannot take part in it.";
    return outlook.missing().isEmpty()
        ? who
        : who
            + " Even if everyone else comes, its quorum will need "
            + Sentence.and(outlook.missing())
            + ". Arrange a deputy.";
  }

  private SittingPage.Schedule schedule() {
    EventTime starts = view().status().startsAt();
    MeetingDetails details = view().details();
    String from = starts.dayOnly() ? "" : ", " + LondonTime.formatTime(starts.start());
    String until =
        starts.dayOnly() || details.minutes().isEmpty()
            ? ""
            : " to " + LondonTime.formatTime(details.end(starts.start()));
    return new SittingPage.Schedule(
        CaseDates.full(starts.day(), LondonTime.dayOf(screen.now()))
            + from
            + until
            + view().closed().map(reason -> ". Not a working day: " + reason).orElse(""),
        where(details),
        cancellationReason(),
        view().hasBegun(screen.now()),
        !screen.now().isBefore(LondonTime.startOf(starts.day())));
  }

  private String where(MeetingDetails details) {
    if (view().status().mode() == MeetingMode.REMOTE) {
      return "Online only";
    }
    return (details.place().isEmpty() ? "In person" : details.place())
        + (details.link().isEmpty() ? "" : " and online");
  }

  private SittingPage.Agenda agenda(String address) {
    Optional<BusinessView> business = screen.business();
    return new SittingPage.Agenda(
        screen.agenda().stream().filter(AgendaEntry::isListed).toList(),
        screen.agenda().stream().filter(entry -> !entry.isListed()).toList(),
        movable(Direction.UP),
        movable(Direction.DOWN),
        view().ordersAgenda(screen.now()) && !view().order().fixed().isEmpty(),
        business.map(BusinessView::hidden).orElse(0),
        view().order().positions().size()
            > screen.agenda().stream().filter(AgendaEntry::isListed).count()
                + business.map(BusinessView::hidden).orElse(0),
        business.isPresent()
            ? List.of()
            : view().agenda().stream().map(AgendaItem::displayText).toList(),
        business.filter(BusinessView::canContribute).isPresent() ? address + "/add-item" : "");
  }

  private List<String> movable(Direction direction) {
    return screen.agenda().stream()
        .map(AgendaEntry::id)
        .filter(item -> view().canMove(item, direction, screen.now()))
        .toList();
  }

  private List<Option> mayWithdraw(Optional<CaseItemPanel> inCase) {
    Stream<PersonId> people =
        inCase.filter(CaseItemPanel::canManage).isPresent()
            ? screen.sitting().present().stream().map(Attendee::person)
            : screen.openBusiness().filter(item -> item.outcome().isEmpty()).stream()
                .flatMap(item -> screen.business().orElseThrow().peopleToDeclareFor(item).stream());
    return people
        .distinct()
        .map(person -> new Option(person.value(), view().caller().label(person, name(person))))
        .toList();
  }

  private List<Link> links(String address, PapersPanel papers) {
    List<Link> links = new ArrayList<>();
    if (!papers.next().text().isEmpty() && view().hasBegun(screen.now())) {
      links.add(papers.next());
    }
    if (view().canSeeMinutes(screen.now())) {
      links.add(Link.to("Minutes", address + "/minutes"));
    }
    if (view().permissions().canChange()) {
      links.add(Link.to("Change or cancel", address + "/move"));
    } else if (view().canSetDetails()) {
      links.add(Link.to("Change the details", address + "/move"));
    }
    return links;
  }

  private List<Link> more(String address) {
    List<Link> links = new ArrayList<>();
    if (screen.business().filter(BusinessView::meetsInPublic).isPresent()) {
      links.add(Link.to("Stream, public questions and publication", address + "/public"));
    }
    if (view().permissions().canSeeFiles()) {
      links.add(Link.to("Files for this meeting", address + "/files"));
    }
    links.add(Link.to("About this group", BodyPage.url(view().caller(), view().status().body())));
    if (view().caller().canManageMeetings()) {
      links.add(Link.to("Retention period and legal holds", address + "/retention"));
    }
    return links;
  }

  private List<SittingPage.Undeclared> undeclared(String address) {
    Caller caller = view().caller();
    List<SittingPage.Undeclared> others = new ArrayList<>();
    for (MeetingView.CaseLabel label : view().cases().values()) {
      for (PersonId person : label.undeclared()) {
        if (!person.equals(caller.user().person())) {
          String recordUrl =
              view().canDeclareForOthers()
                  ? DeclarationLinks.onBehalfOf(caller, person, label.reference(), address)
                  : "";
          others.add(new SittingPage.Undeclared(name(person), label.reference(), recordUrl));
        }
      }
    }
    return others;
  }

  /** Returns the reason why the meeting was cancelled, or empty if it was not. */
  private String cancellationReason() {
    return view().history().stream()
        .map(JournalEntry::event)
        .filter(MeetingCancelled.class::isInstance)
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

  private String name(PersonId person) {
    return PersonNames.nameOf(view().names(), person);
  }
}
