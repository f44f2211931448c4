package org.candour.engine;

import static org.candour.engine.CaseScenario.chairedBy;
import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.domain.body.ChairTurn;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.vote.Ballot;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName(
    "A decision under a chair chosen by the attendees notes that, by post and never by name")
class ChosenChairTest {
  private final CaseScenario ready = CaseScenario.referred().returned().on("Wed 11 Mar 2026 14:00");

  /**
   * Builds a sitting without the director, who should chair. It is not quorate, which these tests
   * ignore.
   */
  private static Sitting without(Set<ChairTurn> aside) {
    Sitting all =
        chairedBy(
            PeopleFixtures.NURSE,
            CaseScenario.sitting(
                "panel",
                fullPanel().present().stream()
                    .filter(a -> !a.person().equals(PeopleFixtures.DIRECTOR))
                    .toList(),
                Ballot.AYE));
    return RecordCopy.with(all, Map.of("withdrawn", aside.size(), "aside", aside));
  }

  private List<String> notes(Sitting sitting) {
    return ready
        .by(PeopleFixtures.MANAGER)
        .reports(TestDates.on("Tue 10 Mar 2026"), decides("review", sitting))
        .flagged(EntryFlag.Kind.NOTE);
  }

  @Test
  void where_the_chair_was_away() {
    List<String> notes = notes(without(Set.of()));

    assertTrue(
        notes.contains(
            "The chair was absent. The Review Panel chose the Member for icb to chair this"
                + " meeting."),
        notes::toString);
  }

  @Test
  void where_the_chair_had_an_interest() {
    List<String> notes = notes(without(Set.of(ChairTurn.ofPost("director"))));

    assertTrue(
        notes.contains(
            "The chair had an interest in this item. The Review Panel chose the Member for icb to"
                + " chair it."),
        notes::toString);
  }
}
