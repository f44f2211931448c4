package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.read;
import static org.candour.deploy.benchmark.growth.Row.write;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jsoup.nodes.Document;

/** A review of a death whose own panel, with a specialist, has many meetings about it. */
record PanelInput(Case aCase, List<Meeting> meetings) {
  private static final String PANEL = "dhr-panel";
  private static final String STEP = "panel-meets";

  static Scenario<PanelInput> scenario() {
    return Scenario.of(
        3,
        "panel meetings",
        PanelInput::generate,
        List.of(
            read("death review, page", in -> in.aCase.page("").holds(in.aCase.name())),
            read("review's meetings, page", PanelInput::linksToEveryMeeting),
            read(
                "panel's meeting, page",
                in -> in.meetings.get(0).page("").holds(in.aCase.reference())),
            read(
                "panel's meeting, API",
                in -> in.meetings.get(0).get("").holds(in.aCase.reference())),
            write("book the review's panel, API", PanelInput::book),
            write("set a target, API", PanelInput::setTarget)));
  }

  private static PanelInput generate(Partnership partnership, int size) {
    partnership.holder("domestic-abuse-coordinator", "mkcc");
    PanelInput input = new PanelInput(DeathReview.underWay(partnership), new ArrayList<>());
    String specialist = partnership.addContact("voluntary-sector").id();
    input.aCase.post(
        "/access/entries",
        "{'do': 'request-panel-access', 'person': '%s', 'reason': '%s'}"
            .formatted(specialist, partnership.words().prose(1)));
    input.aCase.post(
        "/access/entries",
        "{'do': 'give-access', 'person': '%s', 'until': '%s'}"
            .formatted(specialist, partnership.day(180)));
    for (int meeting = 0; meeting < size; meeting++) {
      input.book();
    }
    return input;
  }

  private void book() {
    Partnership partnership = aCase.partnership();
    Meeting meeting =
        Meeting.book(
            partnership,
            PANEL,
            partnership.host().now().plus(Duration.ofDays(meetings.size() + 1L)));
    meeting.list(aCase, STEP).holds(aCase.reference());
    meetings.add(meeting);
  }

  private void linksToEveryMeeting() {
    Document page = aCase.page("/meetings").html();
    for (Meeting meeting : meetings) {
      page.expectFirst("main a[href*=" + meeting.id() + "]");
    }
  }

  private void setTarget() {
    String day = aCase.partnership().day(aCase.partnership().words().between(10, 1_500)).toString();
    aCase
        .post(
            "/entries",
            "{'do': 'set-targets', 'targets': [{'review': 'review-1', 'step': 'reviewer', 'on': '%s'}]}"
                .formatted(day))
        .holds(day);
  }
}
