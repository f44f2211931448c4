package org.candour.application.cases.family;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.Siblings;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.Test;

@OnDatabase
class ChronologyTimesTest {
  private static Outcome<CaseView> send(Siblings siblings, LocalDate day, String time) {
    Map<String, Value> event =
        Map.of(
            Chronology.DAY, new Value.Moment(new OnDate(day)),
            Chronology.TIME, new Value.Text(time),
            Chronology.EVENT, new Value.Text("A visit."));
    return siblings
        .casework()
        .cases()
        .execute(
            siblings.manager(),
            siblings.reference(),
            new ProgressCommand.DoStep(
                "review-1",
                "returns",
                Optional.of("council"),
                Optional.of("return"),
                Map.of("events", new Value.Rows(List.of(event)))),
            CommandOptions.now().reportedAt(new AtInstant(siblings.at().now())));
  }

  @Test
  void refuses_a_future_day_or_an_impossible_time_but_not_words(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    Siblings siblings =
        Siblings.in(
            at,
            Northshire.version(
                1,
                LocalDate.of(2026, 1, 1),
                PathwayFixtures.withChronologyColumns(Map.of(Chronology.TIME, "Time"))),
            DecidedCase.referred(at));
    siblings.execute(Commands.nameAgencies("council"));
    LocalDate today = LondonTime.dayOf(at.now());

    assertThat(send(siblings, today.plusDays(1), "9am").toString()).contains("is in the future");
    assertThat(send(siblings, today, "25:70").toString()).contains("“25:70” is not a real time");
    assertThat(CaseChronology.of(done(send(siblings, today, "about 3ish"))).events())
        .extracting(event -> event.text(Chronology.TIME))
        .containsExactly("about 3ish");
  }
}
