package org.candour.web.cases.steps;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent;
import org.candour.web.CasePageFixture;

/** A review whose returns and visit are needed until a decision that one person makes. */
public final class SkippedWorkFixture {
  private static final Framework BY_ONE_PERSON =
      CasePageFixture.policy(
          """
          partnership: northshire
          name: Northshire
          version: 1
          in force from: 2026-01-01
          changes: First version.
          documents: { Handbook: Northshire Handbook }
          calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
          tags: { business-unit: the business unit }
          agencies: { council: { name: Council } }
          posts: { manager: { name: Manager, agency: council, is: business-unit } }
          rules: [{ rule: NS-01, says: The handbook applies., cites: Handbook, level: remind }]
          reviews:
            review:
              name: Review
              concept: rapid review
              rule: NS-01
              referral: { rule: NS-01 }
              stages: [Gathering, Decision]
              steps:
                returns: { duty: Agency returns, who: each involved agency, stage: Gathering, rule: NS-01, needed until: decide }
                visit: { duty: Visit the school, who: manager, stage: Gathering, rule: NS-01, needed until: decide }
                decide: { decision: What next, who: manager, stage: Decision, options: { none: No review, defer: { name: Defer, reopens: returns } }, if they disagree: not set, rule: NS-01 }
                file: { duty: File, who: manager, stage: Decision, after: [decide], rule: NS-01 }
          """);

  private SkippedWorkFixture() {}

  public static CasePageFixture undecided() {
    return CasePageFixture.of(BY_ONE_PERSON, BY_ONE_PERSON.pathway("review").orElseThrow())
        .orElseThrow();
  }

  public static DecisionEvent decision(String option, Map<String, Value> answers) {
    return new DecisionEvent.DecisionMade(
        "review-1", "decide", option, answers, Optional.empty(), Optional.empty());
  }
}
