package org.candour.wording;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Names sort as in a telephone book")
class NameOrderTest {
  @Test
  void whatever_their_accents_capitals_and_blanks() {
    List<String> right =
        List.of("Ann Zed", "Anna Bell", "Cy Cole", "de Dios", "Éva Érdi", "Eva Frost", "Zed Zane");
    List<String> mixed =
        List.of("Zed Zane", "Éva Érdi", "Anna Bell", "de Dios", "Eva Frost", "Cy Cole", "Ann Zed");
    assertEquals(right, mixed.stream().sorted(NameOrder.UK).toList());
  }

  @Test
  void and_two_that_read_alike_are_still_two() {
    assertEquals(0, NameOrder.UK.compare("Ann", "Ann"));
    assertEquals(2, List.of("Ann", " Ann").stream().sorted(NameOrder.UK).distinct().count());
  }
}
