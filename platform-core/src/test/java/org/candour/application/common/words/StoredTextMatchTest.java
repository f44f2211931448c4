package org.candour.application.common.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.persistence.sql.Sql;
import org.junit.jupiter.api.Test;

@OnDatabase
class StoredTextMatchTest {
  private static final List<String> WORDS =
      List.of("Smith Jones O’Brien o'neill Zoë Łukasz Strauß Ærø J.R. 2019-06-10 Иван".split(" "));
  private static final List<String> GAPS = List.of(" ", "-", ". ", ", ", "\n", "/", "@", "");
  private static final List<String> TERMS =
      List.of(
          "smith smithjones jonessmith obrien brien neill zoe lukasz strauss aero jr 2019-06-10 иван"
              .split(" "));

  /** The plain form of the match, which costs the database the square of a value's length. */
  private static boolean inDatabase(Sql sql, StoredValue value, String term) {
    String wanted = SearchNormaliser.of(term).replace(" ", "");
    Map<String, String> replacements = new LinkedHashMap<>();
    List.of("'", "’", "‘", "ʼ", "`", "´", ".", "-", " ")
        .forEach(mark -> replacements.put(mark, ""));
    SearchNormaliser.TRANSLITERATIONS.forEach(
        (letter, plain) -> {
          if (wanted.contains(plain)) {
            replacements.put(letter, plain);
            replacements.put(letter.toUpperCase(Locale.ROOT), plain);
          }
        });
    List<Object> values = new ArrayList<>(List.of(value.content().orElseThrow().utf8()));
    replacements.forEach((from, to) -> values.addAll(List.of(from, to)));
    values.add("%" + wanted + "%");
    return sql.number(
            "select "
                + "replace(".repeat(replacements.size())
                + "convert(? using utf8mb4)"
                + ", ?, ?)".repeat(replacements.size())
                + " collate utf8mb4_general_ci like ?",
            values)
        == 1;
  }

  @Test
  void matches_exactly_what_the_database_would(TestStore db) {
    Random random = new Random(126);
    long matched =
        db.withSql(
            sql -> {
              long found = 0;
              for (int round = 0; round < 40; round++) {
                String text =
                    random
                        .ints(5, 0, WORDS.size())
                        .mapToObj(word -> WORDS.get(word) + GAPS.get(random.nextInt(GAPS.size())))
                        .collect(Collectors.joining());
                StoredValue value = CluesTest.stored(new Value.Text(text));
                for (String term : TERMS) {
                  boolean expected = inDatabase(sql, value, term);
                  assertThat(StoredTextMatch.inAnyValue(List.of(List.of(term))).test(value))
                      .as("%s in %s", term, text)
                      .isEqualTo(expected);
                  found += expected ? 1 : 0;
                }
              }
              return found;
            });
    assertThat(matched).isBetween(100L, 400L);
  }

  @Test
  void needs_every_term_of_one_group_and_a_short_value_for_a_name() {
    List<List<String>> groups = List.of(List.of("ros", "orlebar"), List.of("una", "birch"));
    StoredValue narrative = CluesTest.stored(new Value.Text("Una Birch called. ".repeat(60)));

    assertThat(StoredTextMatch.inShortValue(groups))
        .accepts(CluesTest.stored(new Value.Text("Birch, Una")))
        .rejects(CluesTest.stored(new Value.Text("Ros Birch")), narrative);
    assertThat(StoredTextMatch.inAnyValue(groups)).accepts(narrative);
  }
}
