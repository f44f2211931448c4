package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.DemoInquorateMeeting.CLERK;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("database")
@DisplayName("The demo's meeting without a quorum")
class DemoInquorateMeetingTest {
  @AutoClose private final DemoFixture demo = DemoFixture.withPeople("dudley");
  private final DemoInquorateMeeting meeting = new DemoInquorateMeeting(demo.casework, demo.seeder);

  /** The meeting's path has the form /p/partnership/meetings/body/meeting/items/item. */
  private Outcome<MeetingView> execute(String path, Function<String, MeetingCommand> ofItem) {
    String[] parts = path.split("/", -1);
    return demo.casework
        .meetings()
        .execute(CLERK, parts[4], parts[5], ofItem.apply(parts[7]), CommandOptions.now());
  }

  private static MeetingCommand decision(String item) {
    return decision(item, false);
  }

  private static MeetingCommand decision(String item, boolean immediateAction) {
    Map<String, Value> answers =
        Map.of(
            "immediate-danger", new Value.YesNo(immediateAction),
            "reasons", new Value.Text("The criteria are met."));
    return new AgendaCommand.DecideItem(item, "cspr", answers, List.of(), Optional.empty());
  }

  private String started() {
    assertThat(meeting.start()).as("scripts that stopped early").isEmpty();
    return meeting.find().orElseThrow();
  }

  private void assertRefusedOnlyForItsQuorum(String path) {
    Outcome<MeetingView> outcome = execute(path, DemoInquorateMeetingTest::decision);
    assertThat(outcome).isInstanceOf(Outcome.Refused.class);
    assertThat(((Outcome.Refused<MeetingView>) outcome).reasons())
        .singleElement()
        .asString()
        .contains("DU-C-01");
  }

  /** Just after midnight on a Sunday, late on Christmas Day, and a working morning. */
  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "2026-06-13T23:01:00Z, 2026-06-13T23:00:00Z",
    "2026-12-25T23:50:00Z, 2026-12-25T16:00:00Z",
    "2026-06-11T09:20:00Z, 2026-06-11T09:00:00Z"
  })
  void refuses_a_decision_at_any_time_and_again_for_the_next_visitor(Instant now, Instant start) {
    demo.advance(Duration.between(demo.clock.instant(), now));
    String path = started();

    assertRefusedOnlyForItsQuorum(path);

    assertThat(meeting.find()).contains(path);
    assertThat(demo.casework.lists().meetings(CLERK))
        .map(row -> row.startsAt().start())
        .containsExactly(start);
  }

  @Test
  void gives_the_clerk_one_draft_of_the_decision_however_many_visitors_come() {
    String path = started();

    meeting.draftDecision(path);
    meeting.draftDecision(path);

    assertThat(demo.casework.formDrafts().of(CLERK, id -> true))
        .singleElement()
        .satisfies(
            draft -> {
              assertThat(draft.address()).isEqualTo(path);
              assertThat(draft.fields()).containsEntry("option", List.of("cspr"));
            });
  }

  @Test
  void is_replaced_once_its_day_is_over() {
    String first = started();
    demo.waitDays(1);
    assertThat(meeting.find()).isEmpty();

    String second = started();

    assertThat(second).isNotEqualTo(first);
    assertRefusedOnlyForItsQuorum(second);
    assertThat(demo.casework.lists().find(CLERK, "Elsie Warrender", 1).rows()).hasSize(1);
  }

  @Test
  void can_decide_once_the_police_arrive_and_is_then_replaced() {
    decideWithThePolice(false);

    assertRefusedOnlyForItsQuorum(started());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void puts_immediate_action_on_home_only_if_it_is_needed(boolean needed) {
    decideWithThePolice(needed);

    assertThat(demo.casework.home().today(CLERK, false).orElseThrow().tasks().rows())
        .filteredOn(task -> task.name().startsWith("Follow up the immediate action"))
        .hasSize(needed ? 1 : 0)
        .allSatisfy(
            task ->
                assertThat(task.timing().since()).contains(LondonTime.dayOf(demo.clock.instant())));
  }

  private void decideWithThePolice(boolean immediateAction) {
    String first = started();
    MeetingCommand arrival =
        new AttendanceCommand.Arrive(
            new PersonId("jo-stanton"),
            AttendanceClass.MEMBER,
            MeetingMode.REMOTE,
            Optional.of("police"));
    DemoScriptRunner.requireSuccess(execute(first, item -> arrival));
    assertThat(meeting.find()).isEmpty();
    DemoScriptRunner.requireSuccess(execute(first, item -> decision(item, immediateAction)));
  }
}
