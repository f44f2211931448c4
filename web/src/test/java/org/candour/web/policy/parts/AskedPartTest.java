package org.candour.web.policy.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.candour.config.form.Manuscript;
import org.candour.config.form.Spot;
import org.candour.config.plain.Clause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AskedPartTest {
  /**
   * A form submitted after the session expired is saved with only its URL, so that URL must lead to
   * the same form.
   */
  @ParameterizedTest
  @MethodSource("org.candour.web.policy.parts.PartPagesTest#drafts")
  void theAddressOfAFormLeadsBackToIt(OpenDraft draft) {
    draft
        .policy()
        .clauses()
        .forEach(
            clause ->
                clause
                    .statements()
                    .forEach(
                        one -> back(draft, new AskedPart(one.at(), rule(clause), false, false))));
  }

  private static String rule(Clause clause) {
    return clause.rule().id().value();
  }

  private static void back(OpenDraft draft, AskedPart asking) {
    Manuscript text = draft.read().text().orElseThrow();
    Spot spot = asking.spot(text);
    if (spot.look() != Spot.Look.LIST) {
      String address = asking.form(draft, text);
      AskedPart again = AskedPart.of(address.substring(address.lastIndexOf('/') + 1));
      assertEquals(spot, again.spot(text), address);
    }
  }

  @Test
  void whatIsAddedIsSaidInTheAddress() {
    assertEquals(
        new AskedPart("bodies.a.decides by", "", true, false),
        AskedPart.of("bodies.a.decides_by~add"));
    assertEquals(new AskedPart("a.limits[2]", "", false, false), AskedPart.of("a.limits~2"));
  }
}
