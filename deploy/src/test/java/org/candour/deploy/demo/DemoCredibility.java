package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Values.user;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.assurance.scrutiny.JointAuditChoice;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.business.PassedItem;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.work.business.GroupWork;
import org.candour.application.work.business.OpenItem;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.commission.Commission;
import org.candour.engine.people.Roster;
import org.candour.engine.summary.ReviewSummary;

/** Checks that a business manager would believe the demo, on whatever day it was started. */
record DemoCredibility(DemoFixture demo) {
  private static final TenantUser MK = user("mk-together", "grace-adeyemi");
  private static final List<TenantUser> MANAGERS =
      Stream.concat(
              DemoPastTest.REAL.stream(),
              Stream.of(user("wrenfield", "carys-holloway"), user("carrowby", "tobias-renwick")))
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

  /** Stockport is left out, because its review is waiting for meetings on agreed dates. */
  void assertNoTaskHasWaitedLong() {
    var dates = new DemoScriptDates(today(), BankHolidays.of(BankHolidays.ENGLAND_AND_WALES));
    LocalDate oldest = LondonTime.dayOf(dates.pastTime("T-16").orElseThrow());
    assertThat(List.of(MK, user("dudley", "angela-dunn"), user("kent", "diane-whitlock")))
        .flatMap(manager -> demo.casework.home().today(manager, false).orElseThrow().tasks().rows())
        .filteredOn(task -> task.timing().since().filter(oldest::isAfter).isPresent())
        .map(task -> task.name() + ": " + task.about())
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
}
