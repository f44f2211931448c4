package org.candour.application.common.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A case reference is recognised")
class CaseReferenceNormaliserTest {
  private static final CaseReferenceNormaliser OURS =
      new CaseReferenceNormaliser(List.of("MK", "Mid Kent"));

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
    assertEquals("MK-2026-0007", OURS.normalise(typed));
  }

  @Test
  void with_the_prefix_as_stored() {
    assertEquals("Mid Kent-2026-0012", OURS.normalise("case mid kent 2026 12"));
  }

  @Test
  void by_its_prefix_alone() {
    assertEquals("MK-2026", OURS.normalise("mk 2026"));
    assertEquals("MK", OURS.normalise("mk"));
    assertEquals("M", OURS.normalise("m"));
    assertEquals("", OURS.normalise("  "));
  }

  @Test
  void but_other_text_is_not() {
    assertEquals("DU-2026-0007", OURS.normalise("du-2026-0007"));
    assertEquals("-", OURS.normalise("-"));
    assertEquals("_", OURS.normalise("_"));
    assertEquals("%", OURS.normalise("%"));
  }
}
