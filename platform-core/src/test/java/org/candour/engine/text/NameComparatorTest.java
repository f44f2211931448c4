package org.candour.engine.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Names sort as in a telephone book")
class NameComparatorTest {
  @Test
  void ignoring_accents_case_and_spaces() {
    List<String> right =
        List.of("Ann Zed", "Anna Bell", "Cy Cole", "de Dios", "Éva Érdi", "Eva Frost", "Zed Zane");
    List<String> mixed =
        List.of("Zed Zane", "Éva Érdi", "Anna Bell", "de Dios", "Eva Frost", "Cy Cole", "Ann Zed");
    assertEquals(right, mixed.stream().sorted(NameComparator.UK).toList());
  }

  @Test
  void and_two_that_sort_alike_remain_distinct() {
    assertEquals(0, NameComparator.UK.compare("Ann", "Ann"));
    assertEquals(2, List.of("Ann", " Ann").stream().sorted(NameComparator.UK).distinct().count());
  }
}
