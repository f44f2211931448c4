package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.read;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A review of a death whose report the Home Office has sent back many times, and has been sent
 * again.
 *
 * @param seats the members of the group that signs the report off, by seat
 */
record ResubmissionInput(Case aCase, Map<String, User> seats) {
  private static final String GROUP = "review-group";
  private static final String STEP = "{'review': 'review-1', 'do': '%s', 'step': '%s'%s}";

  static Scenario<ResubmissionInput> scenario() {
    return Scenario.of(
        1,
        "resubmissions",
        ResubmissionInput::generate,
        List.of(
            read(
                "death review, page",
                in -> in.aCase.page("").holds(in.aCase.name(), "Home Office")),
            read(
                "wait for a reply, page",
                in -> in.unit().page("/waiting").holds(in.aCase.name(), "Home Office")),
            read(
                "board paper, Word, API",
                in ->
                    in.unit()
                        .post("/overview/paper", "{'word': true}")
                        .holds("to be resubmitted"))));
  }

  private static ResubmissionInput generate(Partnership partnership, int size) {
    User chair = partnership.holder("mkuh-head-of-safeguarding", "mkuh");
    partnership.seat(chair, GROUP, "hospital", "mkuh");
    ResubmissionInput input =
        new ResubmissionInput(
            DeathReview.signedOff(partnership),
            new TreeMap<>(
                Map.of(
                    "hospital", chair,
                    "council-adults", partnership.addMember(GROUP, "council-adults", "mkcc"),
                    "health", partnership.addMember(GROUP, "health", "icb"),
                    "police", partnership.addMember(GROUP, "police", "tvp"))));
    input.send();
    for (int round = 0; round < size; round++) {
      input.resubmit(chair);
    }
    return input;
  }

  private User unit() {
    return aCase.partnership().unit();
  }

  private void send() {
    aCase.post("/entries", STEP.formatted("do-step", "sent-to-home-office", ""));
  }

  private void resubmit(User chair) {
    Partnership partnership = aCase.partnership();
    unit()
        .postUnchanged(
            aCase.path(""),
            STEP.formatted("endorse", "home-office-reply", ", 'outcome': 'resubmit'"));
    DeathReview.uploadDraft(aCase);
    String reported =
        ", 'basis': 'report', 'happened': '%s', 'why': 'The author sent it.'"
            .formatted(partnership.host().now());
    aCase.post("/entries", STEP.formatted("do-step", "draft-report", reported));
    Meeting meeting = Meeting.book(partnership, GROUP, partnership.host().now());
    String item = meeting.list(aCase, "final-report").at("/items/0/item");
    meeting.arrive(seats);
    meeting.post("/entries", "{'do': 'take-chair', 'person': '%s'}".formatted(chair.id()));
    meeting.decide(item, "signed-off", "{}", seats);
    send();
  }
}
