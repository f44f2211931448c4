package org.candour.engine.matching;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.SearchNormaliser;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Phrases and addresses that are sought together")
class PhraseSetTest {
  private static final List<String> WORDS =
      List.of(
          "a is Isa don don't t s O’Brien obrien Smith Smiths smithJones Jones 3 3a MK1 Zoë zoe 李 ß ss"
              .split(" "));
  private static final List<String> GAPS = List.of(" ", " ", " ", "", "-", ". ", "*", "\u200b");
  private static final List<String> ADDRESS_PARTS =
      List.of(
          "3 Quince Lane|3 Quince Ln|3a Quince Lane|Flat 3|Quince Lane|The Lodge|9 Sloe Road|Oakby|MK1 2AB|mk12ab|MK9 2AB|3||-"
              .split("\\|"));

  private final Random random = new Random(1);

  private String some(List<String> parts, int most, List<String> gaps) {
    return Stream.generate(
            () -> parts.get(random.nextInt(parts.size())) + gaps.get(random.nextInt(gaps.size())))
        .limit(1L + random.nextInt(most))
        .collect(Collectors.joining());
  }

  @Test
  void are_found_exactly_where_each_would_be_found_alone() {
    int found = 0;
    for (int trial = 0; trial < 300; trial++) {
      Set<String> phrases =
          Stream.generate(() -> new WordIndex(some(WORDS, 3, GAPS)).normalised())
              .limit(40)
              .collect(Collectors.toSet());
      phrases.add("");
      WordIndex text = new WordIndex(some(WORDS, 30, GAPS));
      Set<String> oneByOne =
          phrases.stream()
              .filter(phrase -> !text.findPhrase(List.of(phrase.split(" "))).isEmpty())
              .collect(Collectors.toSet());

      assertThat(new PhraseSet(phrases).foundIn(text)).isEqualTo(oneByOne);
      found += oneByOne.size();
    }
    assertThat(found).isGreaterThan(500);
  }

  @Test
  void may_be_the_same_place_exactly_if_a_plain_comparison_says_so() {
    List<String> addresses =
        Stream.generate(() -> some(ADDRESS_PARTS, 3, List.of(", ", " ", "\n"))).limit(30).toList();
    AddressMatcher matcher = new AddressMatcher();
    int same = 0;
    for (String one : addresses) {
      for (String other : addresses) {
        boolean expected = names(one, other) || names(other, one);
        assertThat(matcher.mayBeSame(one, other)).as(one + " / " + other).isEqualTo(expected);
        same += expected ? 1 : 0;
      }
    }
    assertThat(same).isBetween(60, 600);
  }

  private static boolean names(String text, String address) {
    String whole = SearchNormaliser.of(text);
    String start = SearchNormaliser.of(address);
    return !whole.isEmpty()
        && !start.isEmpty()
        && (whole.startsWith(start)
            || PlacePhrases.ofOneHouse(address).stream()
                .anyMatch(phrase -> !new WordIndex(text).findPhrase(phrase).isEmpty()));
  }
}
