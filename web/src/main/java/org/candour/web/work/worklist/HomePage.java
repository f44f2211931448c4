package org.candour.web.work.worklist;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.Total;
import org.candour.application.work.home.HomeView;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseDates;
import org.candour.web.common.ContactCard;
import org.candour.web.common.Link;
import org.candour.web.common.PartnershipLinks;
import org.candour.web.common.Urls;

/**
 * View model for the home page of every role. A list of at most one item holds an optional part.
 *
 * @param base the URL of the partnership
 * @param attention approvals, requests and failures that need the user's attention
 * @param recentRecords records of meetings that the user may check, but need not
 * @param firstSteps advice for someone who has just joined; otherwise empty
 */
public record HomePage(
    PrimaryRole role,
    String base,
    String heading,
    HomeSummary summary,
    List<Link> attention,
    List<Link> recentRecords,
    List<FirstStep> firstSteps,
    ReviewTable reviews,
    Tasks tasks,
    MonthCalendar calendar,
    OverdueActions overdueActions,
    Meetings meetings,
    List<Timeliness> timeliness,
    List<Total> totals,
    List<ContactCard> contact,
    List<Link> more) {
  private static final int MAX_LATER_MEETINGS = 4;
  private static final int MAX_AGENCIES = 6;

  /** A piece of advice: a link, and the rest of the sentence. */
  public record FirstStep(String text, String href, String rest) {}

  /** The user's first tasks, and the link to the full list. */
  public record Tasks(List<TaskLine> lines, Link all) {}

  /** The user's next meeting, if there is one, and those after it. */
  public record Meetings(List<MeetingCard> next, List<LaterMeeting> later) {}

  /** A meeting in a list. */
  public record LaterMeeting(String body, String href, String when) {}

  /**
   * The chart of overdue actions.
   *
   * @param others how many further agencies have overdue actions
   */
  public record OverdueActions(String heading, String definition, List<Bar> bars, int others) {}

  /** One agency's overdue actions, with the bar's width as a percentage of the longest. */
  public record Bar(String agency, String href, int count, int percent) {}

  /** How many reviews were on time this year. */
  public record Timeliness(String finding, String basis, int percent) {}

  static HomePage of(HomeView view, List<Link> attention) {
    Caller caller = view.caller();
    String base = Urls.of("p", caller.user().partnership().value());
    LocalDate today = LondonTime.dayOf(view.now());
    return new HomePage(
        caller.role(),
        base,
        caller.role() == PrimaryRole.AGENCY_CONTACT
            ? "Your requests"
            : CaseDates.full(today, today),
        HomeSummary.of(view, attention.size()),
        attention,
        AttentionLinks.meetingRecords(caller, view.pending(), false),
        view.newcomer() ? firstSteps(caller, base) : List.of(),
        ReviewTable.of(view),
        tasks(view, base),
        MonthCalendar.of(view),
        overdueActions(view.overdueActions(), base),
        meetings(view),
        view.timeliness().map(HomePage::timeliness).stream().toList(),
        view.totals(),
        ContactCard.of(view.contact()),
        caller.role() == PrimaryRole.BUSINESS_UNIT
            ? List.of()
            : PartnershipLinks.outsideMenu(caller));
  }

  private static Tasks tasks(HomeView view, String base) {
    Caller caller = view.caller();
    List<TaskLine> tasks =
        Stream.concat(
                view.tasks().dated().stream().map(row -> TaskLine.of(row, caller, view.now())),
                view.tasks().undated().stream().map(task -> TaskLine.of(task, caller, view.now())))
            .toList();
    boolean more = view.tasks().total() > tasks.size() && !view.tasks().more();
    String text = more ? "All " + Counts.of(view.tasks().total(), "task") : "All tasks";
    return new Tasks(
        tasks, Link.to(text, base + "/work" + WorkPage.query(true, ListRows.WorkFilter.Due.ALL)));
  }

  private static Meetings meetings(HomeView view) {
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
      case BUSINESS_UNIT, SCRUTINEER -> "worklist/manager.vm";
      case CHAIR, MEMBER -> "worklist/member.vm";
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

  public boolean isChair() {
    return role == PrimaryRole.CHAIR;
  }

  public boolean isBusinessUnit() {
    return role == PrimaryRole.BUSINESS_UNIT;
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
              new FirstStep("Choose a sample of cases", base + "/scrutiny/audits", " to review."));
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

  private static OverdueActions overdueActions(List<HomeView.AgencyCount> counts, String base) {
    int total = counts.stream().mapToInt(HomeView.AgencyCount::count).sum();
    return new OverdueActions(
        total == 0 ? "No overdue actions" : Sentence.capitalise(Counts.of(total, "overdue action")),
        Measure.ACTIONS_OVERDUE.definition(),
        counts.stream()
            .limit(MAX_AGENCIES)
            .map(
                count ->
                    new Bar(
                        count.name(),
                        base + "/actions?which=overdue&agency=" + Urls.encode(count.agency()),
                        count.count(),
                        Math.max(1, 100 * count.count() / counts.get(0).count())))
            .toList(),
        Math.max(0, counts.size() - MAX_AGENCIES));
  }

  private static Timeliness timeliness(HomeView.Timeliness figures) {
    return new Timeliness(
        figures.onTime()
            + " of "
            + Counts.of(figures.total(), "referral")
            + " considered on time this reporting year",
        Measure.ON_TIME.definition(),
        100 * figures.onTime() / figures.total());
  }
}
