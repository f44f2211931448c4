package org.candour.casework.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A case reference is recognised")
class TypedReferenceTest {
  private static final TypedReference OURS = new TypedReference(List.of("MK", "Mid Kent"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MK-2026-0007",
        "mk-2026-0007",
        "Case MK-2026-0007",
        "case: mk-2026-0007.",
        " MK-2026-0007\u00a0",
        "MK\u20112026\u20110007",
        "MK\u20132026\u20130007",
        "MK 2026 0007",
        "MK - 2026 - 0007",
        "MK\u00a02026\u00a00007",
        "mk-2026-7",
        "Case mk2026-0007",
        "MK20260007",
        "2026-0007",
        "case 2026 7"
      })
  void however_it_is_written(String typed) {
    assertEquals("MK-2026-0007", OURS.meant(typed));
  }

  @Test
  void with_the_beginning_as_it_is_stored() {
    assertEquals("Mid Kent-2026-0012", OURS.meant("case mid kent 2026 12"));
  }

  @Test
  void by_its_beginning_alone() {
    assertEquals("MK-2026", OURS.meant("mk 2026"));
    assertEquals("MK", OURS.meant("mk"));
    assertEquals("M", OURS.meant("m"));
    assertEquals("", OURS.meant("  "));
  }

  @Test
  void and_what_is_none_stays_none() {
    assertEquals("DU-2026-0007", OURS.meant("du-2026-0007"));
    assertEquals("-", OURS.meant("-"));
    assertEquals("_", OURS.meant("_"));
    assertEquals("%", OURS.meant("%"));
  }
}
