package org.candour.web;

import org.candour.domain.framework.Framework;

/** Test fixture: a policy whose decision can be deferred, which asks for the returns again. */
public final class DeferringPolicy {
  public static final String TEXT =
      """
      partnership: northshire
      name: Northshire
      version: 1
      in force from: 2026-01-01
      changes: First version.
      documents: { Handbook: Northshire Handbook }
      calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
      tags: { business-unit: the business unit }
      agencies: { icb: { name: Northshire Health } }
      posts: { manager: { name: Manager, is: business-unit } }
      reviews:
        local:
          name: Local review
          concept: rapid review
          rule: NS-01
          says: Cases are reviewed.
          cites: Handbook
          level: refuse
          referral: { rule: NS-01 }
          steps:
            local-returns:
              duty: Returns
              who: each involved agency
              rule: NS-01
              set by case: There is no deadline.
              answers: { given: Information provided, nothing-held: No information held }
              asks: { what-is-known: { name: What is known?, takes: text, for: given } }
            decide:
              decision: What next
              who: manager
              rule: NS-01
              options: { none: No review, defer: { name: Defer, reopens: local-returns } }
              if they disagree: not set
      """;

  private DeferringPolicy() {}

  public static Framework read() {
    return CasePageFixture.policy(TEXT);
  }
}
