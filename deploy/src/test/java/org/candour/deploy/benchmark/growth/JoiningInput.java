package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.prepared;

import java.util.List;
import java.util.stream.IntStream;
import org.candour.deploy.benchmark.growth.Row.Kind;

/** Two referrals of one child, which name the same relatives. Each join has a new pair. */
record JoiningInput(Partnership partnership, int size) {
  /**
   * A case, and a later referral that duplicates it.
   *
   * @param relatives their first names
   */
  private record Pair(Case first, Case duplicate, List<String> relatives) {}

  static Scenario<JoiningInput> scenario() {
    return Scenario.of(
        3,
        "relatives",
        JoiningInput::new,
        List.of(
            prepared(
                "joining referrals, page of choices",
                Kind.WRITE,
                JoiningInput::pair,
                JoiningInput::compare),
            prepared(
                "joining referrals, API", Kind.WRITE, JoiningInput::pair, JoiningInput::join)));
  }

  private Pair pair() {
    List<String> relatives = partnership.words().unique(size);
    Referral referral = Referral.of(partnership).withRelatives(relatives);
    return new Pair(referral.start(), referral.send(partnership.unit()), relatives);
  }

  private void compare(Pair pair) {
    pair.duplicate.page("/join?case=" + pair.first.reference()).holdsWords(pair.relatives);
  }

  private void join(Pair pair) {
    String people =
        Json.array(
            IntStream.rangeClosed(0, size).boxed().toList(),
            person ->
                "{'person': 'person-%d', 'as': 'existing', 'member': '%s'}"
                    .formatted(person, person == 0 ? "subject" : "relative-" + person));
    pair.first
        .post(
            "/referrals",
            "{'duplicate': '%s', 'people': %s}".formatted(pair.duplicate.reference(), people))
        .holdsWords(pair.relatives)
        .holds("\"openedReview\":false");
  }
}
