package org.candour.deploy.http;

import org.candour.deploy.launch.TestClock;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A reported referral that started no review")
class CaseWithoutReviewIT extends AbstractHttpTestCase {
  @Test
  void has_a_case_page_that_says_what_to_do() {
    RawHttpUser team = businessUnit().waitingForRateLimits();
    String referral =
        """
        {'type': 'child-rapid-review', 'agency': 'mkcc', 'facts': {'subject': 'adult'},
         'answers': {'reason': 'A fall.'}, 'basis': 'report', 'happened': '%s', 'why': 'By phone.'}
        """
            .formatted(TestClock.today().minusDays(1));
    String aCase = page(created(team, MK + "/cases", referral));
    assertSays(200, "Open the review in this case again", team.get(aCase));
  }
}
