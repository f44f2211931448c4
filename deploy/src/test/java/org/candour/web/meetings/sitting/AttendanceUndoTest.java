package org.candour.web.meetings.sitting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Values.user;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three members met at nine and decided a case at half past. It is now just after ten. */
@Tag("database")
@DisplayName("Undoing a change to the attendance")
class AttendanceUndoTest {
  private static final TenantUser UNIT = user("dudley", "angela-dunn");
  private static final String POLICE = "where-jo-stanton";
  private static final String CHAIR = "where-marie-lennox";

  @AutoClose private static final DemoFixture decided = DemoFixture.withPeople("dudley");
  private static final String REFERENCE = decideThisMorning();

  @AutoClose private final DemoFixture demo = decided.copy("dudley");
  private final Sitting sitting =
      demo.view(UNIT, REFERENCE).history().stream()
          .flatMap(entry -> entry.event().basedOnSitting().stream())
          .findFirst()
          .orElseThrow();

  private static String decideThisMorning() {
    ArrayNode lines = JsonNodeFactory.instance.arrayNode();
    DemoFixture.scriptWith(UNIT.partnership(), "Maisie Dunmore")
        .valueStream()
        .takeWhile(line -> !line.has("report section"))
        .map(line -> (ObjectNode) line.deepCopy())
        .forEach(
            line -> {
              for (String time : List.of("startsAt", "happened")) {
                if (line.path(time).asText().startsWith("T-2 ")) {
                  line.put(time, line.has("option") ? "T-0 09:30" : "T-0 09:00");
                }
              }
              lines.add(line);
            });
    return decided.run(UNIT.partnership(), lines);
  }

  @Test
  void restores_the_arrival_and_the_chair_after_mistaken_apologies() {
    String before = minutes();
    for (String row : List.of(POLICE, CHAIR, CHAIR)) {
      save(row, "apologies");
      assertThat(minutes()).contains("not quorate");
      save(row, "online");
      assertAsBefore(before);
    }
  }

  @Test
  void applies_from_the_start_whatever_was_recorded_since() {
    String before = minutes();
    save(POLICE, "apologies");
    save(POLICE, "joined");
    assertThat(minutes()).contains("joined after item 1", "not quorate");
    assertThat(QuorumCard.of(screen().opening(sitting.item())).heading())
        .isEqualTo("Quorate now for item 1");

    save(POLICE, "apologies");
    save(POLICE, "online", "from-start", "yes");
    assertAsBefore(before);

    save(POLICE, "left", "left-at", "start");
    save(POLICE, "joined");
    save(POLICE, "room", "from-start", "yes");
    assertThat(minutes()).doesNotContain("away for", "not quorate");

    save("chair", "jo-stanton");
    save("chair", "marie-lennox", "from-start", "yes");
    assertThat(minutes()).containsOnlyOnce("(chair").contains("Marie Lennox, rest= (chair");
  }

  @Test
  void withdraws_a_mistaken_departure_but_keeps_that_of_someone_who_came_back() {
    String before = minutes();
    save(POLICE, "left", "left-at", "start");
    assertThat(minutes()).contains("left before item 1");
    save(POLICE, "online");
    assertAsBefore(before);

    save(POLICE, "left", "left-at", "start");
    save(POLICE, "joined");
    String away = minutes();
    assertThat(away).contains("away for item 1", "not quorate").doesNotContain("joined after");
    save(POLICE, "apologies");
    save(POLICE, "online");
    assertThat(minutes()).isEqualTo(away);
  }

  @Test
  void withdraws_a_departure_by_its_number_but_only_at_its_own_meeting() {
    String other =
        demo.book(
            UNIT, sitting.body(), new AtInstant(demo.clock.instant().plus(Duration.ofDays(1))));
    String before = minutes();
    var left = new AttendanceCommand.Depart(new PersonId("jo-stanton"));
    MeetingView view = screen().view();
    demo.casework
        .meetings()
        .execute(
            UNIT,
            sitting.body(),
            sitting.meeting(),
            left,
            NOW.reportedAt(view.status().startsAt()));
    var withdrawal =
        new AttendanceCommand.CorrectAttendance(
            screen().view().history().stream()
                .filter(entry -> entry.event() instanceof AttendanceEvent.Departed)
                .findFirst()
                .orElseThrow()
                .sequence());
    var options = NOW.withVersionTag(screen().view().tag());

    assertThat(demo.casework.meetings().execute(UNIT, sitting.body(), other, withdrawal, options))
        .isInstanceOf(Outcome.Refused.class);
    demo.atMeeting(UNIT, sitting.body(), sitting.meeting(), withdrawal);
    assertAsBefore(before);
  }

  private void assertAsBefore(String minutes) {
    assertThat(minutes()).isEqualTo(minutes);
    assertThat(demo.view(UNIT, REFERENCE).assessment().findings()).isEmpty();
  }

  private MeetingScreen screen() {
    MeetingView view =
        demo.casework.meetings().view(UNIT, sitting.body(), sitting.meeting()).orElseThrow();
    return MeetingScreen.of(view, Optional.empty(), "", demo.clock.instant());
  }

  private void save(String... pairs) {
    demo.advance(Duration.ofMinutes(1));
    FormData data = FormData.empty();
    for (int i = 0; i < pairs.length; i += 2) {
      data = data.with(pairs[i], pairs[i + 1]);
    }
    MeetingScreen screen = screen();
    assertThat(new AttendanceForm(screen, data).validate()).isEmpty();
    var saver = new AttendanceSaver(demo.casework.meetings(), demo.casework.access(), this::screen);
    assertThat(saver.save(screen, data).errors()).isEmpty();
  }

  private String minutes() {
    return MinutesPaper.of(
            demo.casework
                .minutes()
                .view(UNIT, sitting.body(), sitting.meeting(), Optional.empty())
                .orElseThrow())
        .passages()
        .toString();
  }
}
