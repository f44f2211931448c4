package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.prepared;
import static org.candour.deploy.benchmark.growth.Row.read;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.deploy.benchmark.growth.Row.Kind;

/**
 * A panel's meeting that has decided many cases.
 *
 * @param reasons the word that begins the reasons for each decision
 */
record MeetingInput(Meeting meeting, User chair, List<String> references, List<String> reasons) {
  private static final String MINUTES = "/minutes/entries";

  static Scenario<MeetingInput> scenario() {
    return Scenario.of(
        5,
        "items",
        MeetingInput::generate,
        List.of(
            read("meeting, page", in -> in.listsItems(in.meeting.page(""))),
            read("meeting, API", in -> in.listsItems(in.meeting.get(""))),
            read("meeting's packs, page", in -> in.listsItems(in.meeting.page("/packs"))),
            read("minutes, page", in -> in.meeting.page("/minutes").holdsWords(in.reasons)),
            read("minutes, API", in -> in.meeting.get("/minutes").holdsWords(in.reasons)),
            read(
                "confirmed minutes, Word",
                in -> in.meeting.get("/minutes/versions/1/word").holdsWords(in.reasons)),
            read(
                "confirmed minutes, PDF",
                in -> in.meeting.get("/minutes/versions/1/pdf").holdsWords(in.reasons)),
            prepared(
                "correct the minutes, API", Kind.WRITE, MeetingInput::mark, MeetingInput::write),
            prepared(
                "send corrected minutes, API",
                Kind.WRITE,
                MeetingInput::corrected,
                (in, word) -> in.send().holds(word)),
            prepared(
                "confirm corrected minutes, API",
                Kind.WRITE,
                in -> {
                  in.corrected();
                  return in.send();
                },
                MeetingInput::confirm)));
  }

  private static MeetingInput generate(Partnership partnership, int size) {
    User chair = partnership.holder("director-children", "mkcc");
    Map<String, User> seats =
        new TreeMap<>(
            Map.of(
                "council-children", chair,
                "health", partnership.holder("icb-lead-children", "icb"),
                "police", partnership.police()));
    List<Case> cases = Stream.generate(() -> Referral.of(partnership).start()).limit(size).toList();
    Meeting meeting = Meeting.book(partnership, "lcrp", partnership.host().now());
    cases.forEach(aCase -> meeting.list(aCase, "recommendation"));
    meeting.arrive(seats);
    MeetingInput input =
        new MeetingInput(
            meeting,
            chair,
            cases.stream().map(Case::reference).toList(),
            partnership.words().unique(size));
    input.decideAll(seats);
    input.confirm(input.send());
    return input;
  }

  private void decideAll(Map<String, User> seats) {
    JsonNode items = meeting.get("").json().required("items");
    for (int item = 0; item < items.size(); item++) {
      String answers = "{'reasons': '%s'}".formatted(words().about(reasons.get(item)));
      meeting.decide(items.get(item).required("item").asText(), "nfa", answers, seats);
    }
  }

  private Words words() {
    return meeting.partnership().words();
  }

  private void listsItems(Answer answer) {
    answer.holdsAtLeast(references.size(), references);
  }

  /** Confirms any minutes that were sent, and returns the mark of the part that is corrected. */
  private String mark() {
    Answer minutes = meeting.get("/minutes");
    if (minutes.at("/state").equals("sent")) {
      confirm(minutes);
    }
    return minutes.json().findParents("part").stream()
        .filter(part -> part.path("part").asText().equals("other-business"))
        .findFirst()
        .orElseThrow()
        .required("mark")
        .asText();
  }

  private String write(String mark) {
    String word = words().unique();
    meeting
        .post(
            MINUTES,
            "{'do': 'write-minutes', 'part': 'other-business', 'text': '%s', 'seen': '%s'}"
                .formatted(words().about(word), mark))
        .holds(word);
    return word;
  }

  /** Corrects the minutes, and returns the word that begins the correction. */
  private String corrected() {
    return write(mark());
  }

  private Answer send() {
    return meeting.post(MINUTES, "{'do': 'send-minutes', 'chair': '%s'}".formatted(chair.id()));
  }

  private void confirm(Answer sent) {
    chair
        .post(
            meeting.path(MINUTES),
            "{'do': 'confirm-minutes', 'place': %s}".formatted(sent.at("/sent/place")))
        .holds("\"state\":\"confirmed\"")
        .holdsWords(reasons);
  }
}
