package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.CaseChronology;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.command.ProgressCommand;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.Allocation;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The cost of a review's report")
class ReportCostTest {
  @Test
  void is_a_few_readings_of_its_chronology(TestStore db) {
    ReportFixture at = fixture(db);
    long without = cost(at);
    sendReturn(at, "council", 200);
    CaseView view = at.caseView();
    long reading = Allocation.of(() -> CaseChronology.of(view));

    assertThat(at.paper("manager").toString()).contains("200 recorded events");
    assertThat(cost(at) - without).isLessThan(20 * reading);
  }

  @Test
  void rises_by_the_same_amount_for_each_agency(TestStore db) {
    listOrganisations(db, 14);
    ReportFixture at = fixture(db);
    long two = costWithMore(at, 0, 2);
    long six = costWithMore(at, 2, 6);
    long fourteen = costWithMore(at, 6, 14);

    assertThat(at.paper("manager").toString()).contains("Seen by org-1.", "Seen by org-14.");
    assertThat((fourteen - six) / 8).isLessThan((six - two) / 4 * 5 / 4);
  }

  private static ReportFixture fixture(TestStore db) {
    return new ReportFixture(
        DecidedCase.on(db),
        ReportFixture.policy(
            PathwayFixtures.withChronologyColumns(Map.of()), List.of("summary", "events")));
  }

  private static void listOrganisations(TestStore db, int count) {
    db.appointFirst(
        db.cache(Northshire.FIRST),
        () -> TestStore.NOW,
        "Ann Carter",
        Commands.appoint(
            new PersonId("ann"),
            "council",
            new HoldsPost("manager"),
            LondonTime.dayOf(TestStore.NOW)));
    for (int number = 1; number <= count; number++) {
      var details =
          new OrganisationDetails(
              "schools", "School " + number, "", Optional.empty(), Optional.empty());
      var add = new OrganisationCommand.AddOrganisation(details, Optional.empty(), false);
      done(
          db.casework(() -> TestStore.NOW)
              .organisations()
              .execute(db.user("ann"), add, CommandOptions.now()));
    }
  }

  private static long cost(ReportFixture at) {
    return Allocation.of(() -> at.view("manager"));
  }

  private static long costWithMore(ReportFixture at, int before, int after) {
    for (int number = before + 1; number <= after; number++) {
      sendReturn(at, "org-" + number, 1);
    }
    return cost(at);
  }

  private static void sendReturn(ReportFixture at, String agency, int rows) {
    at.onCase("manager", Commands.nameAgencies(agency));
    Value events =
        new Value.Rows(IntStream.range(0, rows).mapToObj(ReportCostTest::event).toList());
    var command =
        new ProgressCommand.DoStep(
            ReportFixture.REVIEW,
            "returns",
            Optional.of(agency),
            Optional.of("return"),
            Map.of("note", new Value.Text("Seen by " + agency + "."), "events", events));
    done(
        at.casework()
            .cases()
            .execute(
                at.user("manager"),
                at.decided().reference(),
                command,
                CommandOptions.now().reportedAt(new AtInstant(at.decided().at().now()))));
  }

  private static Map<String, Value> event(int number) {
    LocalDate day = LocalDate.of(2026, 1, 5).minusDays(number * 37L % 200);
    return Map.of(
        Chronology.DAY, new Value.Moment(new OnDate(day)),
        Chronology.EVENT, new Value.Text("Visit " + number + "."));
  }
}
