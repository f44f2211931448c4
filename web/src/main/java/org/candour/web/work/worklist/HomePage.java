package org.candour.web.work.worklist;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.work.home.HomeToday;
import org.candour.application.work.home.OwnCase;
import org.candour.application.work.worklist.TaskCounts;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.ContactCard;
import org.candour.web.common.Link;
import org.candour.web.common.PartnershipLinks;
import org.candour.web.common.ScrutineerMenu;
import org.candour.web.common.Urls;

/**
 * View model for the home page of every role. A list of at most one item holds an optional part.
 *
 * @param base the URL of the partnership
 * @param desk the parts that only the business unit has
 * @param elsewhere their tasks in other partnerships, if they have any
 * @param firstSteps advice for someone who has just joined; otherwise empty
 */
public record HomePage(
    PrimaryRole role,
    String base,
    HomeSummary summary,
    List<FirstStep> firstSteps,
    List<ReviewTable> reviews,
    Tasks tasks,
    List<DeskSection> desk,
    List<Elsewhere> elsewhere,
    Meetings meetings,
    List<OwedContact> owedContact,
    List<SentReturn> sent,
    List<ContactCard> contact,
    List<Link> more) {
  private static final int MAX_LATER_MEETINGS = 4;

  /** A piece of advice: a link, and the rest of the sentence. */
  public record FirstStep(String text, String href, String rest) {}

  /** The user's first tasks, and the link to the full list. */
  public record Tasks(List<TaskLine> lines, Link all) {}

  /** The user's next meeting, if there is one, and those after it. */
  public record Meetings(List<MeetingCard> next, List<LaterMeeting> later) {}

  /** A case in which the user is the family contact, and the tasks that are owed to its family. */
  public record OwedContact(String reference, String base, List<String> tasks) {}

  /** A case in which the user's agency has sent a return. */
  public record SentReturn(String reference, String href, String day) {}

  /** A meeting in a list. */
  public record LaterMeeting(String body, String href, String when) {}

  /** Such as "4 tasks in 2 other partnerships", and how many of them are overdue. */
  public record Elsewhere(String text, long overdue) {
    static Elsewhere of(List<TaskCounts> others) {
      return new Elsewhere(
          TaskCounts.describe(
                  others.stream().mapToLong(TaskCounts::total).sum(),
                  others.stream().anyMatch(TaskCounts::more))
              + " in "
              + Counts.of(others.size(), "other partnership"),
          others.stream().mapToLong(TaskCounts::overdue).sum());
    }
  }

  static HomePage of(HomeToday view, List<TaskCounts> elsewhere) {
    Caller caller = view.caller();
    String base = Urls.inPartnership(caller);
    return new HomePage(
        caller.role(),
        base,
        HomeSummary.of(view),
        view.newcomer() ? firstSteps(caller, base) : List.of(),
        view.late().isPresent() ? List.of(ReviewTable.of(view)) : List.of(),
        tasks(view, base),
        view.desk().map(desk -> DeskSection.of(view, desk)).stream().toList(),
        elsewhere.isEmpty() ? List.of() : List.of(Elsewhere.of(elsewhere)),
        meetings(view),
        owedContact(view),
        sent(view),
        contacts(view),
        more(view, base));
  }

  /** An agency contact's menu has no meetings, because few of them are invited to any. */
  private static List<Link> more(HomeToday view, String base) {
    PrimaryRole role = view.caller().role();
    if (role == PrimaryRole.BUSINESS_UNIT) {
      return List.of();
    }
    List<Link> links = new ArrayList<>(PartnershipLinks.outsideMenu(view.caller()));
    if (role == PrimaryRole.AGENCY_CONTACT && !view.meetings().isEmpty()) {
      links.add(Link.to("Meetings", base + "/meetings"));
    }
    return links;
  }

  private static Tasks tasks(HomeToday view, String base) {
    List<TaskLine> tasks =
        view.tasks().rows().stream()
            .map(
                task ->
                    view.desk()
                        .map(
                            desk ->
                                TaskLine.ofUnit(
                                    task, desk.officers(), desk.whose(), view.caller(), view.now()))
                        .orElseGet(() -> TaskLine.of(task, view.caller(), view.now())))
            .toList();
    boolean more = view.tasks().total() > tasks.size() && !view.tasks().more();
    String text = more ? "All " + Counts.of(view.tasks().total(), "task") : "All tasks";
    WorkPage.Tab tab =
        view.desk().map(desk -> WorkPage.Tab.of(desk.whose())).orElse(WorkPage.Tab.MINE);
    return new Tasks(tasks, Link.to(text, base + "/work" + tab.query(ListRows.WorkFilter.Due.ALL)));
  }

  private static List<OwedContact> owedContact(HomeToday view) {
    return view.owedToFamily().stream()
        .map(
            owed ->
                new OwedContact(
                    owed.reference(),
                    CaseHeader.url(view.caller(), owed.reference()),
                    owed.tasks()))
        .toList();
  }

  private static List<SentReturn> sent(HomeToday view) {
    return view.cases().stream()
        .flatMap(
            own ->
                own.returned().stream()
                    .map(
                        day ->
                            new SentReturn(
                                own.reference(),
                                CaseHeader.url(view.caller(), own.reference()),
                                CaseDates.brief(day, LondonTime.dayOf(view.now())))))
        .toList();
  }

  /** Each case has its own contact, so a card says which cases it is for. */
  private static List<ContactCard> contacts(HomeToday view) {
    Map<BusinessUnitContact, List<String>> cases = new LinkedHashMap<>();
    for (OwnCase own : view.cases()) {
      own.contact()
          .ifPresent(
              contact ->
                  cases.computeIfAbsent(contact, first -> new ArrayList<>()).add(own.reference()));
    }
    return cases.isEmpty()
        ? ContactCard.of(view.contact())
        : cases.entrySet().stream()
            .map(each -> ContactCard.forCases(each.getKey(), each.getValue()))
            .toList();
  }

  private static Meetings meetings(HomeToday view) {
    List<LaterMeeting> later =
        view.meetings().stream()
            .skip(1)
            .limit(MAX_LATER_MEETINGS)
            .map(
                meeting ->
                    new LaterMeeting(
                        meeting.bodyName(),
                        MeetingCard.url(meeting, view.caller()),
                        MeetingCard.when(meeting, view.now())))
            .toList();
    return new Meetings(
        view.nextMeeting().map(next -> MeetingCard.of(next, view)).stream().toList(), later);
  }

  String template() {
    return switch (role) {
      case BUSINESS_UNIT -> "worklist/desk.vm";
      case SCRUTINEER, CHAIR, MEMBER -> "worklist/home.vm";
      case AGENCY_CONTACT -> "worklist/requests.vm";
      case REVIEWER -> "worklist/reviewer.vm";
    };
  }

  String title() {
    return switch (role) {
      case AGENCY_CONTACT -> "Your requests";
      case REVIEWER -> "Your reviews";
      case BUSINESS_UNIT, SCRUTINEER, CHAIR, MEMBER -> "Home";
    };
  }

  private static List<FirstStep> firstSteps(Caller caller, String base) {
    FirstStep telephone =
        new FirstStep(
            "Check your telephone number",
            base + "/people/reach?who=" + Urls.encode(caller.user().person().value()),
            " so that colleagues can reach you.");
    FirstStep policy =
        new FirstStep(
            "Read your partnership’s policy",
            base + "/policy",
            " to see who decides what, and by when.");
    return switch (caller.role()) {
      case BUSINESS_UNIT ->
          List.of(
              telephone,
              policy,
              new FirstStep(
                  "Invite your colleagues",
                  base + "/people",
                  " and check that every role is filled."));
      case SCRUTINEER ->
          List.of(
              telephone,
              policy,
              new FirstStep("Choose a sample of cases", ScrutineerMenu.AUDITS, " to review."));
      case CHAIR, MEMBER ->
          List.of(
              telephone,
              policy,
              new FirstStep(
                  "Look at the meetings ahead",
                  base + "/meetings",
                  " and accept or send apologies."));
      case AGENCY_CONTACT, REVIEWER -> List.of();
    };
  }
}
