package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.Siblings;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.papers.DeclaredMeanings;
import org.candour.application.cases.papers.PaperSubjects;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProgressCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.validation.Journal;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.Test;

@OnDatabase
class MergedChronologyTest {
  private static Map<String, Value> at(String time) {
    return Map.of(
        Chronology.DAY, new Value.Moment(new OnDate(LocalDate.of(2026, 1, 2))),
        Chronology.TIME, new Value.Text(time),
        Chronology.EVENT, new Value.Text("A visit."));
  }

  @Test
  void is_in_time_order_in_a_new_pack_and_keeps_its_order_in_an_older_one(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    Siblings siblings =
        Siblings.in(
            panel,
            Northshire.version(
                1,
                LocalDate.of(2026, 1, 1),
                PathwayFixtures.withChronologyColumns(Map.of(Chronology.TIME, "Time"))),
            DecidedCase.referred(panel));
    siblings.execute(Commands.nameAgencies("council"));
    Value events = new Value.Rows(List.of(at("11:00"), at("2.30 pm"), at("0800")));
    CaseView view =
        done(
            siblings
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
                    CommandOptions.now().reportedAt(new AtInstant(panel.now()))));

    List<PackedPart> parts =
        new MergedChronology(
                PackReviewSnapshot.of(
                    view,
                    view.assessment().reviews().get(0),
                    "",
                    panel.now().plusSeconds(60),
                    RestrictedWords.NONE,
                    PaperSubjects.of(
                        view,
                        Journal.of(view.history()),
                        DeclaredMeanings.current(view.frameworks()))))
            .all()
            .toList();

    PackedPart current = parts.get(0);
    PackedPart older = parts.get(1);
    assertThat(current.passages().toString()).containsSubsequence("0800", "11:00", "2.30 pm");
    assertThat(older.passages().toString()).containsSubsequence("0800", "2.30 pm", "11:00");
    assertThat(older.key()).matches(".*/paper/review-1/chronology/[0-9]+");
    assertThat(parts).filteredOn(part -> part.isNewAfter(Set.of())).containsExactly(current);
    assertThat(parts).noneMatch(part -> part.isNewAfter(Set.of(older.key())));
  }
}
