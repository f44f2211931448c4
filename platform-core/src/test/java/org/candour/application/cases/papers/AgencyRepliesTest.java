package org.candour.application.cases.papers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.application.cases.papers.AgencyReply.Kind;
import org.candour.engine.PathwayFixtures;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What a paper says of the returns")
class AgencyRepliesTest {

  private static final LocalDate DAY = LocalDate.of(2027, 1, 21);

  private static AgencyReplies replies(Kind... kinds) {
    return new AgencyReplies(
        PathwayFixtures.rapidReview(10).step("returns").orElseThrow(),
        IntStream.range(0, kinds.length)
            .mapToObj(
                i ->
                    new AgencyReply(
                        "a" + i,
                        "Agency " + i,
                        kinds[i],
                        "Not involved",
                        Optional.of(DAY),
                        Optional.empty()))
            .toList());
  }

  @Test
  void counts_those_that_replied() {
    assertThat(replies(Kind.ANSWERS, Kind.ONLY_A_FILE, Kind.ANSWERS).sentence())
        .isEqualTo("We asked 3 agencies for a return, and all 3 replied.");
    assertThat(replies(Kind.ANSWERS, Kind.NIL_RETURN, Kind.NOTHING).sentence())
        .endsWith("and 2 replied, including 1 nil return.");
    assertThat(replies(Kind.ANSWERS, Kind.ANSWERS).sentence()).endsWith("and both replied.");
    assertThat(replies(Kind.NOTHING, Kind.NOTHING).sentence()).endsWith("and none replied.");
    assertThat(replies(Kind.NOTHING).sentence())
        .isEqualTo("We asked 1 agency for a return, and it did not reply.");
  }

  @Test
  void names_each_that_did_not() {
    assertThat(replies(Kind.NOTHING, Kind.NIL_RETURN, Kind.NOTHING).missingSentence(DAY))
        .contains("No return had been received from Agency 0 or Agency 2 by 21 January 2027.");
    assertThat(replies(Kind.NIL_RETURN).missingSentence(DAY)).isEmpty();
  }

  @Test
  void has_words_and_a_note_for_each_kind_of_reply() {
    assertThat(replies(Kind.ONLY_A_FILE, Kind.NIL_RETURN, Kind.NOTHING).replies())
        .extracting(reply -> reply.note() + ": " + reply.sentence(DAY))
        .containsExactly(
            "Return, 21 Jan 2027: Replied with a document, which is not reproduced here.",
            "21 Jan 2027: Replied “Not involved”.",
            "Asked 21 Jan 2027: No return had been received by 21 January 2027.");
  }
}
