package org.candour.application.cases.family;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.HashMap;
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
import org.candour.domain.time.OnDate;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.Test;

@OnDatabase
class SightingsTest {
  private static Siblings asked(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    Siblings siblings =
        Siblings.in(
            at,
            Northshire.version(
                1,
                LocalDate.of(2026, 1, 1),
                PathwayFixtures.withChronologyColumns(Map.of(Chronology.SEEN, "Seen"))),
            DecidedCase.referred(at));
    siblings.execute(Commands.nameAgencies("council"));
    return siblings;
  }

  private static Map<String, Value> visit(String day, String... who) {
    Map<String, Value> cells =
        new HashMap<>(
            who.length == 0
                ? Map.of(Chronology.SEEN, new Value.YesNo(true))
                : Chronology.sightingOf(List.of(who)));
    cells.put(Chronology.DAY, new Value.Moment(new OnDate(LocalDate.parse(day))));
    cells.put(Chronology.EVENT, new Value.Text("A visit."));
    return cells;
  }

  private static Outcome<CaseView> send(Siblings siblings, String lastSeen) {
    Value events =
        new Value.Rows(
            List.of(
                visit("2025-09-01"),
                visit("2025-10-01", "subject"),
                visit("2026-01-02", lastSeen)));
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
                Map.of("events", events)),
            CommandOptions.now().reportedAt(new AtInstant(siblings.at().now())));
  }

  private static List<String> seen(Siblings siblings) {
    CaseChronology chronology = CaseChronology.of(siblings.view());
    return chronology.events().stream().map(event -> event.seenText(chronology.seen())).toList();
  }

  @Test
  void are_only_of_subjects_and_give_each_their_own_gap(TestStore db) {
    Siblings siblings = asked(db);

    assertThat(send(siblings, "relative-9")).isInstanceOf(Outcome.Refused.class);
    assertThat(CaseChronology.of(done(send(siblings, Siblings.OSCAR))).headline())
        .isEqualTo(
            "The listed events include no sighting of Evie in the 13 weeks before the incident");
  }

  @Test
  void do_not_name_an_erased_further_subject_or_pass_to_the_other(TestStore db) {
    Siblings siblings = asked(db);
    done(send(siblings, Siblings.OSCAR));

    siblings.erase(Siblings.OSCAR);

    assertThat(seen(siblings))
        .containsExactly("Yes (not known who)", "Evie", "A former subject only");
  }

  @Test
  void do_not_name_an_erased_first_subject_or_pass_to_the_other(TestStore db) {
    Siblings siblings = asked(db);
    done(send(siblings, Siblings.OSCAR));

    siblings.erase("subject");

    assertThat(seen(siblings))
        .containsExactly("Yes (not known who)", "A former subject only", "Oscar");
  }
}
