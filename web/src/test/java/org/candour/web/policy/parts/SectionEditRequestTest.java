package org.candour.web.policy.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.candour.config.form.EditTarget;
import org.candour.config.form.EditablePolicy;
import org.candour.config.prose.PolicyClause;
import org.candour.web.CasePageFixture;
import org.candour.web.Sample;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
class SectionEditRequestTest {
  static Stream<OpenDraft> drafts() {
    return Sample.last(CasePageFixture.partnerships()).map(PolicySectionPageFactoryTest::unchanged);
  }

  /**
   * A form submitted after the session expired is saved with only its URL, so that URL must lead to
   * the same form.
   */
  @ParameterizedTest
  @MethodSource("drafts")
  void theUrlOfAFormLeadsBackToIt(OpenDraft draft) {
    Sample.everyTenth(draft.read().policy().orElseThrow().clauses().toList())
        .forEach(
            clause ->
                clause
                    .statements()
                    .forEach(
                        policyStatement ->
                            assertRoundTrips(
                                draft,
                                new SectionEditRequest(
                                    policyStatement.at(), rule(clause), false, false))));
  }

  private static String rule(PolicyClause clause) {
    return clause.rule().id().value();
  }

  private static void assertRoundTrips(OpenDraft draft, SectionEditRequest request) {
    EditablePolicy policy = draft.read().text().orElseThrow();
    EditTarget target = request.target(policy);
    if (target.editor() != EditTarget.EditorKind.LIST
        && target.editor() != EditTarget.EditorKind.ELSEWHERE) {
      String address = request.actionUrl(draft, policy);
      SectionEditRequest again =
          SectionEditRequest.of(address.substring(address.lastIndexOf('/') + 1));
      assertEquals(target, again.target(policy), address);
    }
  }

  @Test
  void theUrlSaysWhatIsBeingAdded() {
    assertEquals(
        new SectionEditRequest("bodies.a.decides by", "", true, false),
        SectionEditRequest.of("bodies.a.decides_by~add"));
    assertEquals(
        new SectionEditRequest("a.limits[2]", "", false, false),
        SectionEditRequest.of("a.limits~2"));
  }
}
