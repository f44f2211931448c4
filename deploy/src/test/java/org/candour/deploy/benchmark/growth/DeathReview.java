package org.candour.deploy.benchmark.growth;

/** Generates reviews of a death, which have a reviewer's report and a panel of their own. */
final class DeathReview {
  private DeathReview() {}

  /** Adds a review that began four months ago, and whose terms of reference are agreed. */
  static Case underWay(Partnership partnership) {
    return add(partnership, "");
  }

  /** Adds a review whose report has been signed off. */
  static Case signedOff(Partnership partnership) {
    return add(
        partnership,
        """
        , {'step': 'reviewer', 'date': '%s', 'appointed': '%s'},
        {'step': 'draft-report', 'date': '%1$s'},
        {'step': 'final-report', 'date': '%1$s', 'outcome': 'signed-off'}"""
            .formatted(partnership.day(-7), partnership.words().name()));
  }

  static void uploadDraft(Case review) {
    review
        .partnership()
        .unit()
        .upload(
            review.path(
                "/files?name=Report.txt&review=review-1&step=draft-report&document=review-report"),
            review.partnership().words().prose(200));
  }

  private static Case add(Partnership partnership, String laterSteps) {
    String name = partnership.words().name();
    String review =
        """
        {'type': 'domestic-homicide-rapid-review', 'agency': 'tvp', 'received': '%s',
         'facts': {'subject-name': '%s', 'born': '1981-02-14', 'subject': 'adult', 'died': true,
          'domestic-death': true},
         'finishedStages': ['Agency returns', 'Decision'],
         'steps': [{'step': 'recommendation', 'date': '%s', 'outcome': 'dhr'},
          {'step': 'scrutineer', 'date': '%3$s', 'outcome': 'agrees'},
          {'step': 'terms-of-reference', 'date': '%s', 'outcome': 'agreed'}%s]}"""
            .formatted(
                partnership.day(-120),
                name,
                partnership.day(-106),
                partnership.day(-90),
                laterSteps);
    return new Case(
        partnership, partnership.unit().post("/under-way", review).at("/reference"), name);
  }
}
