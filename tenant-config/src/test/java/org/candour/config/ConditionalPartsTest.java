package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Covers validation only. The examples in the fictional framework test what these settings do. */
@DisplayName("A part of a step or a body that is for some cases only")
class ConditionalPartsTest {
  private static final String WAY =
      "decides by: { rule: NS-C-01, way: majority of those voting, casting vote: { by: a second"
          + " vote, when: %s } }\n"
          + "    business: { grave: { name: Grave harm, quorum: { rule: NS-C-01, at least: 2,"
          + " online: counts } } }";

  private static SmallFramework with(String casting, String business) {
    return new SmallFramework(
        SmallFramework.with("decides by: not set", WAY.formatted(casting))
            .text()
            .replace(
                "        options: { review: A review",
                "        " + business + "\n        options: { review: A review"));
  }

  @Test
  void may_be_a_casting_vote_and_a_kind_of_business() {
    SmallFramework small =
        with("{ fact: harmed }", "business: grave\n        business when: { fact: harmed }");
    assertEquals(List.of(), small.errors());
    assertEquals(
        new SmallFramework(SmallFramework.SOUND).read().warnings().size(),
        small.read().warnings().size());
  }

  @Test
  void must_have_a_satisfiable_condition() {
    FrameworkError never =
        with("{ all of: [{ fact: harmed }, { none of: [{ fact: harmed }] }] }", "business: grave")
            .onlyErrorAt("when: { all of:");
    assertEquals(Kind.NEVER_HOLDS, never.kind());
    assertEquals(
        Kind.NEVER_HOLDS,
        with(
                "{ fact: harmed }",
                "business: grave\n        business when: { all of: [{ fact: harmed }, { none of:"
                    + " [{ fact: harmed }] }] }")
            .onlyErrorKind());
  }

  @Test
  void says_of_which_kind_the_business_is() {
    FrameworkError none =
        with("{ fact: harmed }", "business when: { fact: harmed }").errors().get(0);
    assertEquals(Kind.MISSING, none.kind());
    assertEquals("Add “business”.", none.suggestedFix());
  }

  @Test
  void may_be_a_time_limit_with_a_satisfiable_condition() {
    SmallFramework never =
        SmallFramework.with(
            "after: [{ meet: review }], rule: NS-G-01, within: 2 weeks, of: meet",
            "after: [{ meet: review }], rule: NS-G-01, limits: [{ within: 2 weeks, of: meet, when:"
                + " { all of: [{ fact: place, is: here }, { fact: place, is: away }] } }]");
    FrameworkError error = never.onlyErrorAt("when: { all of:");
    assertEquals(Kind.NEVER_HOLDS, error.kind());
    assertTrue(error.message().contains("“Review begun”"), error.message());
  }
}
