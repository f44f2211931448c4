package org.candour.engine;

import static org.candour.engine.Story.extended;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Agreed;
import org.candour.journal.Happening.Extended;
import org.candour.journal.Mark;
import org.candour.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The panel sets the commissioning date, and its quorum is the council, the police and health. */
@DisplayName("A body's agreement without a meeting")
class AgreedByMembersTest {
  private static final Happening MORE = extended("commission", "NS-H-10", "Fri 27 Mar 2026");
  private static final Happening AGREED = Agreed.to((Extended) MORE);

  private final Story decided = Story.referred().decided("review");

  @Test
  void is_not_said_by_one_of_its_members() {
    List<Reason> refused = decided.by(People.DIRECTOR).isRefused(MORE);

    assertEquals(1, refused.size());
    assertEquals(Optional.of(Northshire.QUORUM), refused.get(0).rule());
  }

  @Test
  void is_said_once_as_many_have_agreed_as_its_quorum_asks() {
    Story two = decided.by(People.DIRECTOR).does(AGREED).by(People.INSPECTOR).does(AGREED);

    assertEquals(1, two.by(People.INSPECTOR).isRefused(MORE).size());
    Story all = two.by(People.NURSE).does(AGREED, MORE);
    assertEquals(Optional.of(Dates.day("Fri 27 Mar 2026")), all.due("commission", "NS-H-10").day());
    assertTrue(
        all.marked(Mark.Kind.NOTE).stream()
            .anyMatch(says -> says.startsWith("Agreed without a meeting")));
  }

  @Test
  void counts_nobody_twice_and_nobody_who_agreed_to_another_day() {
    Story one = decided.by(People.DIRECTOR).does(AGREED);

    assertEquals(
        List.of("You have agreed to this already."),
        Story.says(one.by(People.DIRECTOR).isRefused(AGREED)));
    Happening later = Agreed.to((Extended) extended("commission", "NS-H-10", "Tue 31 Mar 2026"));
    Story mixed = one.by(People.INSPECTOR).does(later).by(People.NURSE).does(AGREED);
    assertEquals(1, mixed.by(People.NURSE).isRefused(MORE).size());
  }

  @Test
  void counts_of_each_member_what_they_said_last() {
    Happening later = Agreed.to((Extended) extended("commission", "NS-H-10", "Tue 31 Mar 2026"));
    Story two = decided.by(People.DIRECTOR).does(AGREED).by(People.INSPECTOR).does(AGREED);
    Story changed = two.by(People.INSPECTOR).does(later).by(People.NURSE).does(AGREED);

    assertEquals(1, changed.by(People.NURSE).isRefused(MORE).size());
    Story back = changed.by(People.INSPECTOR).does(AGREED, MORE);
    assertEquals(
        Optional.of(Dates.day("Fri 27 Mar 2026")), back.due("commission", "NS-H-10").day());
  }

  @Test
  void is_agreed_to_by_members_alone() {
    assertTrue(
        Story.says(decided.by(People.CHIEF).isRefused(AGREED))
            .get(0)
            .startsWith("Only members of"));
  }

  @Test
  void is_reported_by_the_business_unit_and_marked() {
    Story reported = decided.by(People.MANAGER).reports(Dates.at("Wed 11 Mar 2026 14:00"), MORE);

    assertTrue(reported.last().effective());
    assertTrue(
        reported.marked(Mark.Kind.NOTE).stream()
            .anyMatch(says -> says.startsWith("Reported by the business unit, without")));
  }

  @Test
  void asks_whoever_agreed_with_a_decision_again_when_its_reasons_change() {
    Story agreed = decided.by(People.SCRUTINEER).does(Story.answers("scrutiny", "agree"));
    long decision = agreed.step("what-next").place().orElseThrow();
    Story changed =
        agreed
            .by(People.MANAGER)
            .does(
                new Happening.Corrected(
                    decision, "reasons", Map.of("reasons", new Value.Text("It was not."))));

    assertEquals(
        List.of(
            "“Scrutineer's answer” was answered before something was changed on which “What happens"
                + " next” rests."),
        changed.stands().findings().stream().map(f -> f.reason().says()).toList());
    Story again = changed.by(People.SCRUTINEER).does(Story.answers("scrutiny", "challenge"));
    assertEquals(List.of(), again.stands().findings());
    assertEquals(
        org.candour.engine.progress.StepStanding.State.RETURNED, again.step("what-next").state());
  }

  @Test
  void is_not_given_once_the_time_is_over() {
    Story late = Story.referred().asked().on("Wed 25 Mar 2026 9:00");

    assertEquals(
        List.of(
            "The time for “Return what you hold” was over on 13 March 2026. More can only be given"
                + " before that."),
        Story.says(
            late.by(People.DIRECTOR).isRefused(extended("returns", "NS-H-03", "Fri 27 Mar 2026"))));
  }
}
