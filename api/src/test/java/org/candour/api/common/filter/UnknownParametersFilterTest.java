package org.candour.api.common.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Parameters that are not known")
class UnknownParametersFilterTest {
  private static final Set<String> KNOWN = Set.of("page", "since", "text");

  @Test
  void are_named_with_a_suggestion() {
    assertEquals("", UnknownParametersFilter.unknown(Set.of("page", "text"), KNOWN));
    assertEquals(
        "Page (page?), colour, sinse (since?)",
        UnknownParametersFilter.unknown(Set.of("sinse", "colour", "Page", "page"), KNOWN));
  }

  @Test
  void cannot_end_the_header_or_make_it_long() {
    assertEquals(
        "a%0D%0ASet-Cookie%3A+b",
        UnknownParametersFilter.unknown(Set.of("a\r\nSet-Cookie: b"), KNOWN));
    Set<String> many = new TreeSet<>();
    for (int i = 0; i < 1_000; i++) {
      many.add("q" + i + "x".repeat(1_000));
    }
    assertTrue(UnknownParametersFilter.unknown(many, KNOWN).length() < 700);
  }
}
