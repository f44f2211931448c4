package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.candour.config.defect.Defect;
import org.candour.config.defect.Defect.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Covers validation only. The examples in the fictional framework test what these settings do. */
@DisplayName("A part of a step or a body that is for some cases only")
class SomeCasesTest {
  private static final String WAY =
      "decides by: { rule: NS-C-01, way: majority of those voting, casting vote: { by: a second"
          + " vote, when: %s } }\n"
          + "    business: { grave: { name: Grave harm, quorum: { rule: NS-C-01, at least: 2,"
          + " online: counts } } }";

  private static Small with(String casting, String business) {
    return new Small(
        Small.with("decides by: not set", WAY.formatted(casting))
            .text()
            .replace(
                "        options: { review: A review",
                "        " + business + "\n        options: { review: A review"));
  }

  @Test
  void may_be_a_casting_vote_and_a_kind_of_business() {
    Small small =
        with("{ fact: harmed }", "business: grave\n        business when: { fact: harmed }");
    assertEquals(List.of(), small.defects());
    assertEquals(new Small(Small.SOUND).read().warnings().size(), small.read().warnings().size());
  }

  @Test
  void is_for_a_case_that_there_can_be() {
    Defect never =
        with("{ all of: [{ fact: harmed }, { none of: [{ fact: harmed }] }] }", "business: grave")
            .onlyDefectAt("when: { all of:");
    assertEquals(Kind.NEVER_HOLDS, never.kind());
    assertEquals(
        Kind.NEVER_HOLDS,
        with(
                "{ fact: harmed }",
                "business: grave\n        business when: { all of: [{ fact: harmed }, { none of:"
                    + " [{ fact: harmed }] }] }")
            .onlyDefect());
  }

  @Test
  void says_of_which_kind_the_business_is() {
    Defect none = with("{ fact: harmed }", "business when: { fact: harmed }").defects().get(0);
    assertEquals(Kind.MISSING, none.kind());
    assertEquals("Add “business”.", none.mend());
  }

  @Test
  void may_be_a_time_limit_of_a_case_that_there_can_be() {
    Small never =
        Small.with(
            "after: [{ meet: review }], rule: NS-G-01, within: 2 weeks, of: meet",
            "after: [{ meet: review }], rule: NS-G-01, limits: [{ within: 2 weeks, of: meet, when:"
                + " { all of: [{ fact: place, is: here }, { fact: place, is: away }] } }]");
    Defect defect = never.onlyDefectAt("when: { all of:");
    assertEquals(Kind.NEVER_HOLDS, defect.kind());
    assertTrue(defect.says().contains("“Review begun”"), defect.says());
  }
}
