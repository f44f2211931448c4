package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.QuorumRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The quorum that minutes record for each item")
class QuorumRecordTest {
  @Test
  void costs_the_same_for_an_item_however_long_the_agenda_is() {
    assertThat(cost(withItems(20))).isLessThan(12 * cost(withItems(2)));
  }

  @Test
  void is_that_of_the_item_when_the_whole_meeting_is_read() {
    MeetingScenario meeting =
        withItems(3)
            .by(PeopleFixtures.MANAGER)
            .records(MeetingScenario.standsAside("case-1", PeopleFixtures.DIRECTOR));
    MeetingStatus status = meeting.status();
    QuorumRecord record = new QuorumRecord(meeting.bodyFile(), status);

    List<QuorumVerdict> verdicts = status.items().stream().map(record::verdict).toList();

    assertThat(verdicts)
        .isEqualTo(status.items().stream().map(MeetingStatus.ItemStanding::quorum).toList());
    assertThat(verdicts).extracting(QuorumVerdict::allows).containsExactly(true, false, true);
  }

  private static long cost(MeetingScenario meeting) {
    MeetingStatus status = meeting.status();
    QuorumRecord record = new QuorumRecord(meeting.bodyFile(), status);
    return Allocation.of(() -> status.items().forEach(record::verdict));
  }

  private static MeetingScenario withItems(int count) {
    MeetingScenario empty = MeetingScenario.of("panel");
    Map<String, BodyFile.CaseSummary> cases = new HashMap<>();
    for (int number = 0; number < count; number++) {
      cases.put("case-" + number, empty.bodyFile().cases().get("baby"));
    }
    MeetingScenario meeting =
        new MeetingScenario(RecordCopy.with(empty.bodyFile(), "cases", cases), empty.now())
            .by(PeopleFixtures.MANAGER)
            .records(MeetingScenario.called("m1", "Wed 11 Mar 2026 14:00"));
    for (int number = 0; number < count; number++) {
      meeting =
          meeting.by(PeopleFixtures.MANAGER).records(MeetingScenario.listed("case-" + number));
    }
    return meeting
        .on("Wed 11 Mar 2026 14:00")
        .with(PeopleFixtures.DIRECTOR, PeopleFixtures.INSPECTOR, PeopleFixtures.NURSE);
  }
}
