package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Values.user;

import java.time.LocalDate;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.assurance.scrutiny.JointAuditChoice;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.business.PassedItem;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.work.business.GroupWork;
import org.candour.application.work.business.OpenItem;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.commission.Commission;
import org.candour.engine.people.Roster;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.ReviewSummary;

/** Checks that a business manager would believe the demo, on whatever day it was started. */
record DemoCredibility(DemoFixture demo) {
  private static final TenantUser MK = user("mk-together", "grace-adeyemi");
  private static final TenantUser CARROWBY = user("carrowby", "tobias-renwick");
  private static final List<TenantUser> MANAGERS =
      Stream.concat(
              DemoPastTest.REAL.stream(), Stream.of(user("wrenfield", "carys-holloway"), CARROWBY))
          .toList();

  /** The number of cases that the README promises in each partnership of a joint audit. */
  private static final int SAMPLE = 4;

  void assertAll() {
    assertReferencesFollowReferrals();
    assertNoItemIsLeftOnAPastAgenda();
    assertEachGroupWithBusinessHasAMeeting();
    assertStandingGroupsMeetWeeksApart();
    assertNoTelephoneNumberIsShared();
    assertEveryReviewerHasAnAccountAndKeepsToBudget();
    assertNoTaskHasWaitedLong();
    assertJointAuditHasASampleEverywhere();
    assertJointAuditWouldBeginToday();
    assertAuditedCasesDiffer();
    assertSchoolRecordsFallInTerm();
    assertChildsDeathIsKnownThatDay();
    assertCouncilsReturnMatchesItsChronology();
    assertActionsFallOnWorkingDays();
    assertMeetingsStartInOfficeHours();
  }

  private LocalDate today() {
    return LondonTime.dayOf(demo.casework.now());
  }

  private List<ReviewSummary> cases(TenantUser manager) {
    return demo.read(manager, request -> new ReviewSummaryQuery(request).read()).reviews().stream()
        .filter(review -> !review.imported())
        .toList();
  }

  private Stream<GroupWork> groups(TenantUser manager) {
    return demo.casework.openBusiness().open(manager).orElseThrow().groups().stream();
  }

  void assertReferencesFollowReferrals() {
    assertThat(MANAGERS)
        .allSatisfy(
            manager ->
                assertThat(
                        cases(manager).stream()
                            .sorted(Comparator.comparing(ReviewSummary::reference))
                            .map(ReviewSummary::received))
                    .hasSizeGreaterThan(1)
                    .isSorted());
  }

  void assertNoItemIsLeftOnAPastAgenda() {
    List<PassedItem> waiting = new ArrayList<>();
    for (TenantUser manager : MANAGERS) {
      for (String body : demo.caller(manager).framework().bodies().keySet()) {
        waiting.addAll(demo.read(manager, request -> PassedItem.waitingFor(request, body)));
      }
    }
    assertThat(waiting)
        .isNotEmpty()
        .allMatch(item -> item.startsAt().filter(at -> !at.day().isBefore(today())).isPresent());
  }

  void assertEachGroupWithBusinessHasAMeeting() {
    assertThat(MANAGERS.stream().flatMap(this::groups))
        .filteredOn(work -> work.group().isBody())
        .filteredOn(
            work ->
                work.items().stream().anyMatch(item -> item.kind() != OpenItem.Kind.RECURRING_TASK))
        .isNotEmpty()
        .filteredOn(work -> work.nextMeeting().isEmpty())
        .map(work -> work.group().id())
        .isEmpty();
  }

  /** A panel that meets about one case may meet as often as there are cases. */
  void assertStandingGroupsMeetWeeksApart() {
    var meetings = demo.casework.lists().meetings(MK);
    for (String body : List.of("mktsp", "review-group", "assurance", "delivery")) {
      List<LocalDate> days =
          meetings.stream()
              .filter(row -> row.body().equals(body))
              .map(row -> row.startsAt().day())
              .sorted()
              .toList();
      assertThat(days).as(body).isNotEmpty();
      for (int index = 1; index < days.size(); index++) {
        assertThat(days.get(index)).as(body).isAfter(days.get(index - 1).plusWeeks(3));
      }
    }
  }

  private Roster roster(TenantUser manager) {
    return demo.casework.people().view(manager, Optional.empty()).orElseThrow().roster();
  }

  void assertNoTelephoneNumberIsShared() {
    Map<PersonId, String> numbers = new HashMap<>();
    for (TenantUser manager : MANAGERS) {
      Roster roster = roster(manager);
      for (PersonId person : roster.people()) {
        roster.contactDetails(person).telephone().ifPresent(number -> numbers.put(person, number));
      }
    }
    assertThat(numbers.values()).doesNotHaveDuplicates();
    assertThat(numbers.keySet()).containsAll(DemoUser.everyone().map(DemoUser::person).toList());
  }

  void assertEveryReviewerHasAnAccountAndKeepsToBudget() {
    assertThat(roster(MK).invited()).as("only this week's invitation").hasSize(1);
    assertThat(cases(MK))
        .map(review -> Commission.in(demo.view(MK, review.reference()).history(), "review-1"))
        .filteredOn(commission -> commission.costs().total() > 0)
        .isNotEmpty()
        .allSatisfy(commission -> assertThat(commission.costs().overspend()).isZero());
  }

  /** A task may wait for longer if the police have paused it, because Home says so. */
  void assertNoTaskHasWaitedLong() {
    var dates = new DemoScriptDates(today(), BankHolidays.of(BankHolidays.ENGLAND_AND_WALES));
    LocalDate oldest = LondonTime.dayOf(dates.pastTime("T-16").orElseThrow());
    assertThat(MANAGERS)
        .flatMap(manager -> demo.casework.home().today(manager, false).orElseThrow().tasks().rows())
        .filteredOn(task -> !task.name().startsWith("Paused: "))
        .filteredOn(task -> task.timing().since().filter(oldest::isAfter).isPresent())
        .map(task -> task.name() + ": " + task.about() + ", since " + task.timing().since())
        .isEmpty();
  }

  void assertJointAuditHasASampleEverywhere() {
    JointAuditChoice choice = new JointAuditFixture(demo).choice(Optional.of("no-further-action"));
    assertThat(choice.partnerships())
        .hasSize(4)
        .allSatisfy(
            candidate -> {
              assertThat(candidate.eligible()).as(candidate.name()).isGreaterThanOrEqualTo(SAMPLE);
              assertThat(candidate.canChoose()).as(candidate.eligibility()).isTrue();
            });
  }

  /** A joint audit takes over any audit that has no sample yet, and would keep its earlier date. */
  void assertJointAuditWouldBeginToday() {
    assertThat(demo.casework.scrutinyWorkspaces().workspaces(JointAuditFixture.IMRAN))
        .flatMap(ScrutinyWorkspace::audits)
        .isNotEmpty()
        .filteredOn(ScrutinyAuditView::canSample)
        .map(ScrutinyAuditView::reference)
        .isEmpty();
  }

  void assertAuditedCasesDiffer() {
    List<ReviewSummary> decided =
        cases(CARROWBY).stream().filter(review -> review.decision().isPresent()).toList();
    assertThat(decided)
        .hasSize(SAMPLE)
        .map(review -> review.limit().flatMap(FirstLimit::met).orElseThrow().used())
        .doesNotHaveDuplicates();
    assertThat(decided)
        .map(
            review ->
                review.exceptions().items().stream()
                    .map(item -> item.step() + " " + item.detail())
                    .sorted()
                    .toList())
        .doesNotHaveDuplicates();
  }

  /** Returns the days in an agency's chronology of Kayla Brennan's life. */
  private List<LocalDate> kaylasChronology(String agency) {
    return demo.view(MK, demo.caseOf(MK, "Kayla Brennan")).history().stream()
        .map(entry -> entry.event())
        .filter(
            event ->
                event instanceof ProgressEvent.StepDone done
                    && done.agency().equals(Optional.of(agency)))
        .flatMap(event -> Stream.ofNullable(event.answers().get("chronology")))
        .flatMap(chronology -> ((Value.Rows) chronology.open()).rows().stream())
        .map(row -> dayOf(Objects.requireNonNull(row.get("day"))))
        .toList();
  }

  private static LocalDate dayOf(Value date) {
    return ((Value.Moment) date.open()).when().day();
  }

  void assertSchoolRecordsFallInTerm() {
    assertThat(kaylasChronology("org-1"))
        .isNotEmpty()
        .isSorted()
        .noneMatch(DemoCredibility::isInSchoolHolidays);
  }

  /** Whether a day is in the summer or Christmas holidays of nearly every school. */
  static boolean isInSchoolHolidays(LocalDate day) {
    MonthDay date = MonthDay.from(day);
    return (date.isAfter(MonthDay.of(7, 22)) && date.isBefore(MonthDay.of(9, 3)))
        || date.isAfter(MonthDay.of(12, 20))
        || date.isBefore(MonthDay.of(1, 4));
  }

  void assertChildsDeathIsKnownThatDay() {
    assertThat(
            DemoPastTest.REAL.stream()
                .flatMap(
                    manager ->
                        cases(manager).stream()
                            .map(review -> demo.view(manager, review.reference()))))
        .filteredOn(view -> view.assessment().facts().recordedValue("council-aware").isPresent())
        .filteredOn(view -> view.family().subjects().get(0).diedOn().isPresent())
        .hasSize(3)
        .allSatisfy(
            view ->
                assertThat(dayOf(view.assessment().facts().of("council-aware")))
                    .as(view.title())
                    .isEqualTo(dayOf(view.family().subjects().get(0).diedOn().orElseThrow())));
  }

  void assertCouncilsReturnMatchesItsChronology() {
    CaseView kayla = demo.view(MK, demo.caseOf(MK, "Kayla Brennan"));
    LocalDate died = dayOf(kayla.family().subjects().get(0).diedOn().orElseThrow());
    assertThat(ChronoUnit.MONTHS.between(kaylasChronology("mkcc").get(0), died))
        .isBetween(17L, 19L);
    assertThat(kayla.history())
        .flatMap(entry -> List.copyOf(entry.event().answers().values()))
        .anyMatch(answer -> answer.displayText().contains("worked with Kayla for about 18 months"));
  }

  void assertActionsFallOnWorkingDays() {
    assertThat(MANAGERS)
        .flatMap(
            manager ->
                demo.read(manager, request -> new ReviewSummaryQuery(request).read()).reviews())
        .flatMap(ReviewSummary::actions)
        .flatMap(
            action ->
                Stream.of(action.dates().map(DueDates::current), action.done())
                    .flatMap(Optional::stream)
                    .toList())
        .isNotEmpty()
        .allMatch(BankHolidays.of(BankHolidays.ENGLAND_AND_WALES)::isWorkingDay);
  }

  /** A meeting may have a day without a time. */
  void assertMeetingsStartInOfficeHours() {
    assertThat(MANAGERS)
        .flatMap(manager -> demo.casework.lists().meetings(manager))
        .map(row -> row.startsAt())
        .filteredOn(AtInstant.class::isInstance)
        .map(start -> LocalTime.ofInstant(start.start(), LondonTime.LONDON))
        .isNotEmpty()
        .allSatisfy(time -> assertThat(time).isBetween(LocalTime.of(9, 0), LocalTime.of(16, 0)));
  }
}
