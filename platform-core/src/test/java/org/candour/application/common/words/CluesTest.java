package org.candour.application.common.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.OnDate;
import org.candour.engine.matching.PlacePhrases;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A filter of a case's words")
class CluesTest {
  private static final List<String> WORDS =
      List.of(
          ("Smith Jones O’Brien o'neill Zoë Łukasz Strauß Ærø J.R. de Silva a I 12 2019 Ng Ann annual"
                  + " safeguarding Featherstonehaugh ﬁona ΟΔΥΣΣΕΑΣ Иван राम 王芳 ½ Zoe\u0308 𝐀bc")
              .split(" "));
  private static final List<String> GAPS =
      List.of(" ", " ", " ", "-", ".", ". ", ", ", "\n", "/", "’s ", " – ", "_", "");

  private final Random random = new Random(126);

  static StoredValue stored(Value value) {
    return StoredValue.of(
        "v", "c", 1, ByteString.utf8("salt"), ByteString.of(JournalFormat.writeValue(value)));
  }

  private static List<WordFilter> filter(Value... values) {
    return List.of(WordFilter.of(Arrays.stream(values).map(CluesTest::stored).toList()));
  }

  private static List<WordFilter> filter(String text) {
    return filter(new Value.Text(text));
  }

  private static Value table(Value cell) {
    return new Value.Rows(List.of(Map.of("event", cell)));
  }

  private String oneOf(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String oneOf(String choices) {
    return oneOf(List.of(choices.split("\\|", -1)));
  }

  private String text(int words) {
    return IntStream.range(0, words)
        .mapToObj(any -> oneOf(WORDS) + oneOf(GAPS))
        .collect(Collectors.joining());
  }

  @Test
  void has_whatever_a_search_matches() {
    int matched = 0;
    for (int round = 0; round < 300; round++) {
      String text = text(12);
      String searchable = " " + SearchNormaliser.of(text);
      String dotted = " " + SearchNormaliser.of(text.replace('.', ' '));
      List<WordFilter> inDetail = filter(text);
      List<WordFilter> inTable = filter(table(new Value.Text(text)));
      for (int query = 0; query < 20; query++) {
        int from = random.nextInt(text.length());
        String typed =
            query % 2 == 0
                ? text(2)
                : text.substring(from, Math.min(text.length(), from + 2 + random.nextInt(18)));
        List<String> terms = SearchNormaliser.terms(typed);
        if (SearchNormaliser.isIn(searchable, terms) || SearchNormaliser.isIn(dotted, terms)) {
          matched++;
          assertThat(
                  List.of(
                      Clues.toText(terms).mayBeIn(inDetail),
                      Clues.toText(terms).mayBeIn(inTable),
                      Clues.toDetails(List.of(terms)).mayBeIn(inDetail)))
              .as("%s in %s", typed, text)
              .containsOnly(true);
        }
      }
      assertThat(SearchNormaliser.terms(text))
          .allMatch(word -> Clues.toAnyWord(List.of(word)).mayBeIn(inDetail));
    }
    assertThat(matched).isGreaterThan(500);
  }

  @Test
  void has_a_name_between_garbled_quotation_marks() {
    assertThat(Clues.toText(List.of("smith")).mayBeIn(filter("Known as ÕSmithÓ"))).isTrue();
  }

  private String address() {
    String gap = oneOf(", |, | |\n");
    String postcode = oneOf("||| MK1 1AA| MK11AA|, mk1 2bb");
    return oneOf("|||Flat 2, |Flat 2 ")
        + oneOf("|||Rose Cottage%|Rose%|Rose Old%|School House%|Mill Ct%|Mill Court%|Ysgubor Wén%")
            .replace("%", gap)
        + oneOf("|12 |12 |2 |12a |No. 12 ")
        + oneOf(
            "|School Lane|School Ln|School MK1 1AA Lane|Old Mill Lane|Mill Ln|St. Mary’s Rd|Broadway")
        + oneOf("|, Bletchley|, Bletchley, Bucks")
        + postcode;
  }

  @Test
  void has_every_address_that_is_the_same_house() {
    List<String> addresses = Stream.generate(this::address).limit(110).toList();
    List<List<WordFilter>> filters = addresses.stream().map(CluesTest::filter).toList();
    int same = 0;
    for (String address : addresses) {
      Clues clues = Clues.toHouses(List.of(address));
      for (int other = 0; other < addresses.size(); other++) {
        if (clues.mayBeIn(filters.get(other))) {
          same += address.equals(addresses.get(other)) ? 0 : 1;
        } else {
          assertThat(PlacePhrases.isSameHouse(address, addresses.get(other)))
              .as("%s and %s", address, addresses.get(other))
              .isFalse();
        }
      }
    }
    assertThat(same).isBetween(500, 5_000);
  }

  @Test
  void lacks_a_house_that_only_shares_words_with_it() {
    List<WordFilter> filter =
        filter("At 12 the hospital rang the school, at 3 Mill Lane, Bletchley");

    assertThat(List.of("12 School Lane", "12 Hospital Road, Bletchley", "30 Mill Lane"))
        .noneMatch(address -> Clues.toHouses(List.of(address)).mayBeIn(filter));
    assertThat(Clues.toHouses(List.of("3 Mill Ln")).mayBeIn(filter)).isTrue();
  }

  @Test
  void has_a_birthday_or_a_name_only_outside_tables() {
    LocalDate born = LocalDate.of(2019, 6, 10);
    Value day = new Value.Moment(new OnDate(born));
    Clues ann = Clues.toAnyWord(List.of("ann"));

    assertThat(Clues.toDay(born).mayBeIn(filter(day))).isTrue();
    assertThat(Clues.toDay(born.plusDays(1)).mayBeIn(filter(day))).isFalse();
    assertThat(Clues.toDay(born).mayBeIn(filter(table(day)))).isFalse();
    assertThat(ann.mayBeIn(filter(table(new Value.Text("Ann"))))).isFalse();
    assertThat(ann.mayBeIn(filter("An annual visit"))).isFalse();
  }

  private String invented() {
    return random.ints(7, 'a', 'z' + 1).mapToObj(Character::toString).collect(Collectors.joining());
  }

  @Test
  void rules_out_nearly_every_other_word_however_many_it_has() {
    for (int words : List.of(20, 20_000)) {
      List<WordFilter> filter =
          filter(Stream.generate(this::invented).limit(words).collect(Collectors.joining(" ")));

      assertThat(
              Stream.generate(this::invented)
                  .limit(1_000)
                  .filter(word -> Clues.toText(List.of(word)).mayBeIn(filter)))
          .hasSizeLessThan(10);
    }
  }

  @Test
  void is_small_if_the_words_are_repeated() {
    assertThat(filter("The nurse saw the child. ".repeat(4_000)).get(0).bytes()).isLessThan(256);
  }

  @Test
  void keeps_the_form_in_which_it_is_stored() {
    Value day = new Value.Moment(new OnDate(LocalDate.of(2019, 6, 10)));
    WordFilter filter =
        filter(new Value.Text("Zoë O’Brien, MK1 1AA, 12 School Lane"), day, table(day)).get(0);

    assertThat(filter.stored().sha256().hex())
        .as("Stored filters would lose matches. Add a migration that empties case_words")
        .startsWith("4dbe20e50d8bb3d3");
  }
}
