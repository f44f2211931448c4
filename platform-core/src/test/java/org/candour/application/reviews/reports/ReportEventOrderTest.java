package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.reviews.reports.ReportFixture.REVIEW;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.cases.family.CaseChronology;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReportCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.candour.engine.PathwayFixtures;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The order of a day's events in a report")
class ReportEventOrderTest {
  private static final String MORNING = "Arrived at school.";
  private static final String AFTERNOON = "Taken to hospital.";

  private static Map<String, Value> event(String time, String what) {
    return Map.of(
        Chronology.DAY, new Value.Moment(new OnDate(LocalDate.of(2026, 1, 5))),
        Chronology.TIME, new Value.Text(time),
        Chronology.EVENT, new Value.Text(what),
        Chronology.KEY_EVENT, new Value.YesNo(true));
  }

  @Test
  void follows_their_times_unless_it_was_signed_in_an_earlier_layout(TestStore db) {
    ReviewType type =
        PathwayFixtures.withChronologyColumns(
            Map.of(Chronology.TIME, "Time", Chronology.KEY_EVENT, "Key event"));
    ReportFixture at =
        new ReportFixture(
            DecidedCase.on(db), ReportFixture.policy(type, List.of("summary", "events")));
    at.onCase("manager", Commands.nameAgencies("council"));
    Value events = new Value.Rows(List.of(event("08:45", MORNING), event("2.30 pm", AFTERNOON)));
    done(
        at.casework()
            .cases()
            .execute(
                at.user("manager"),
                at.decided().reference(),
                new ProgressCommand.DoStep(
                    REVIEW,
                    "returns",
                    Optional.of("council"),
                    Optional.of("return"),
                    Map.of("events", events)),
                CommandOptions.now().reportedAt(new AtInstant(at.decided().at().now()))));
    String draft = at.paper("manager").toString();
    assertThat(draft.indexOf(MORNING)).isPositive().isLessThan(draft.indexOf(AFTERNOON));

    done(at.save("manager", "analysis", "Nothing was shared.", 0));
    at.check("manager");
    at.submitInLayout(5);
    at.check("director");
    done(
        at.execute(
            "director",
            new ReportCommand.SignOffReport(
                REVIEW, at.view("director").submission().orElseThrow())));

    String signed = at.paper("manager").toString();
    assertThat(signed).contains(MORNING, AFTERNOON);
    assertThat(signed.indexOf(AFTERNOON)).isLessThan(signed.indexOf(MORNING));
  }

  @Test
  void follows_the_chronology_tab_if_two_agencies_give_the_same_time(TestStore db) {
    ReviewType type =
        PathwayFixtures.withChronologyColumns(
            Map.of(Chronology.TIME, "Time", Chronology.KEY_EVENT, "Key event"));
    ReportFixture at =
        new ReportFixture(
            DecidedCase.on(db), ReportFixture.policy(type, List.of("summary", "events")));
    at.onCase("manager", Commands.nameAgencies("council", "icb"));
    for (String agency : List.of("icb", "council")) {
      done(
          at.casework()
              .cases()
              .execute(
                  at.user("manager"),
                  at.decided().reference(),
                  new ProgressCommand.DoStep(
                      REVIEW,
                      "returns",
                      Optional.of(agency),
                      Optional.of("return"),
                      Map.of("events", new Value.Rows(List.of(event("9am", "By " + agency))))),
                  CommandOptions.now().reportedAt(new AtInstant(at.decided().at().now()))));
    }

    assertThat(CaseChronology.of(at.caseView()).events())
        .extracting(event -> event.text(Chronology.EVENT))
        .containsExactly("By icb", "By council");
    String draft = at.paper("manager").toString();
    assertThat(draft.indexOf("By icb")).isPositive().isLessThan(draft.indexOf("By council"));

    done(at.save("manager", "analysis", "Nothing was shared.", 0));
    at.check("manager");
    at.submitInLayout(5);
    String earlier = at.paper("manager").toString();
    assertThat(earlier.indexOf("By council")).isPositive().isLessThan(earlier.indexOf("By icb"));
  }
}
