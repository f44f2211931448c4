package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyMarkdownRenderer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Case access rules in a framework")
class AccessTest {
  private static final String PEOPLE =
      "people: { nora: { agency: force }, paul: { agency: force } }";
  private static final String REFERRED =
      "given: [{ at: 2026-06-01, by: council, refer: appraisal }";
  private static final String SAID =
      "access: { rule: NS-G-01, answered by: [director], for at most: 2 weeks, declare first: {"
          + " no-conflict: { name: I have no conflict, rule: NS-G-01 } } }\n";

  private static SmallFramework withAccess(String access) {
    return new SmallFramework(SmallFramework.SOUND.replace("reviews:\n", access + "reviews:\n"));
  }

  private static void assertExamplePasses(String given, String then) {
    withAccess(SAID).assertExamplePasses(PEOPLE, REFERRED + given + "]", "then: { " + then + " }");
  }

  @Nested
  class In_an_example {
    @Test
    void access_is_given_for_a_reason_or_temporarily_on_request() {
      assertExamplePasses("", "opens for: [manager, director], closed to: [nora]");
      String asked = ", { at: 2026-06-02, access: asked, person: nora }";
      assertExamplePasses(asked, "closed to: [nora]");
      String given =
          asked
              + ", { at: 2026-06-02, by: director, access: given, person: nora, until: 2026-06-10"
              + " }";
      assertExamplePasses(given, "opens for: [nora], closed to: [paul]");
      assertExamplePasses(given + ", { at: 2026-06-11, fulfil: {} }", "closed to: [nora]");
      assertExamplePasses(
          given + ", { at: 2026-06-03, access: ended, person: nora }", "closed to: [nora]");
      assertExamplePasses(
          asked + ", { at: 2026-06-02, access: refused, person: nora }", "closed to: [nora]");
    }

    @Test
    void for_no_longer_than_is_set() {
      String asked = REFERRED + ", { at: 2026-06-02, access: asked, person: nora }]";
      String until = "when: { access: given, person: nora, until: ";
      withAccess(SAID).assertExamplePasses(PEOPLE, asked, until + "2026-06-16 }");
      withAccess(SAID)
          .assertExamplePasses(
              PEOPLE, asked, until + "2026-06-17 }", "then: { refused: [NS-G-01] }");
    }

    @Test
    void never_with_a_conflict_of_interest_and_shows_nothing_before_declaring() {
      assertExamplePasses(
          ", { at: 2026-06-02, access: conflict, person: director }",
          "opens for: [manager], closed to: [director]");
      assertExamplePasses(
          ", { at: 2026-06-02, access: conflict, person: director }, { access: conflict ended,"
              + " person: director }",
          "opens for: [director]");
      assertExamplePasses("", "to declare: { director: [no-conflict], manager: none }");
      assertExamplePasses(
          ", { at: 2026-06-02, access: declared, person: director, declarations: [no-conflict] }",
          "to declare: { director: none }");
    }
  }

  @Test
  void are_described_in_plain_english() {
    String text =
        PolicyMarkdownRenderer.of(
            PlainPolicy.of(withAccess(SAID).read().framework().orElseThrow()));
    assertTrue(text.contains("Requests are decided by the business unit or the Director."), text);
    assertTrue(text.contains("Access is granted for 2 weeks at most."), text);
    assertTrue(
        text.contains("Before seeing the papers, participants must declare: “I have no conflict”."),
        text);
  }

  @Test
  void are_validated() {
    assertEquals(Kind.DANGLING, kind(SAID.replace("[director]", "[directr]")));
    assertEquals(Kind.MISSING, kind(SAID.replace("{ rule: NS-G-01, answered", "{ answered")));
    assertEquals(Kind.UNKNOWN_KEY, kind(SAID.replace("for at most", "for at least")));
    assertEquals(Kind.NOBODY_OWNS, kind(SAID.replace("[director]", "[each involved agency]")));
  }

  private static Kind kind(String access) {
    return withAccess(access).onlyErrorKind();
  }
}
