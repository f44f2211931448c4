package org.candour.deploy.benchmark.growth;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A generated referral of a child.
 *
 * @param relatives the JSON of each relative
 */
record Referral(Partnership partnership, String name, String address, List<String> relatives) {
  static final int DAYS_TO_DECIDE = 10;

  private static final String HIDDEN = ", 'do-not-contact': true, 'hide-address': true";

  static Referral of(Partnership partnership) {
    return new Referral(
        partnership, partnership.words().name(), partnership.words().address(), List.of());
  }

  /** Adds a relative with an address of their own for each of these first names. */
  Referral withRelatives(List<String> firstNames) {
    return with(firstNames, partnership.words()::address, "");
  }

  Referral withHiddenRelatives(List<String> firstNames) {
    return with(firstNames, partnership.words()::address, HIDDEN);
  }

  Referral withHiddenRelativeIn(String street) {
    return with(partnership.words().unique(1), () -> partnership.words().address(street), HIDDEN);
  }

  private Referral with(List<String> firstNames, Supplier<String> addresses, String warnings) {
    Words words = partnership.words();
    List<String> all = new ArrayList<>(relatives);
    for (String firstName : firstNames) {
      all.add(
          """
          {'details': {'name': '%s %s', 'relationship': 'sister', 'born': '%s', 'household': false,
           'address': '%s'%s}}"""
              .formatted(
                  firstName,
                  words.unique(),
                  partnership.day(-words.between(3_000, 20_000)),
                  addresses.get(),
                  warnings));
    }
    return new Referral(partnership, name, address, all);
  }

  private String json() {
    return "{%s, 'answers': {'reason': '%s'}}".formatted(details(0), partnership.words().prose(6));
  }

  /** Sends the referral, and leaves its review unstarted. */
  Case send(User referrer) {
    return opened(referrer.post("/cases", json()));
  }

  /** Sends the referral, and starts its rapid review. */
  Case start() {
    return send(partnership.unit()).begin();
  }

  /** Adds a rapid review that was received this many days ago, and has been decided. */
  Case decided(User unit, int daysAgo, String outcome) {
    return opened(
        unit.post(
            "/under-way",
            """
            {%s, 'received': '%s', 'finishedStages': ['Agency returns', 'Decision'], 'steps': [
             {'step': 'threshold-agreement', 'date': '%2$s', 'outcome': 'strategy-meeting'},
             {'step': 'recommendation', 'date': '%s', 'outcome': '%s'},
             {'step': 'scrutineer', 'date': '%3$s', 'outcome': 'agrees'},
             {'step': 'national-panel-outcome', 'date': '%3$s'}]}"""
                .formatted(
                    details(daysAgo),
                    partnership.day(-daysAgo),
                    partnership.day(DAYS_TO_DECIDE - daysAgo),
                    outcome)));
  }

  private Case opened(Answer answer) {
    return new Case(partnership, answer.holds(name).at("/reference"), name);
  }

  private String details(int daysAgo) {
    return """
        'type': 'child-rapid-review', 'agency': 'mkcc', 'subject': {'address': '%s'},
        'relatives': [%s],
        'facts': {'subject': 'child', 'subject-name': '%s', 'born': '%s', 'incident-on': '%s',
         'died': false, 'seriously-harmed': true, 'abuse': 'known', 'threshold-disputed': false,
         'other-threshold-disputed': false}"""
        .formatted(
            address,
            String.join(", ", relatives),
            name,
            partnership.day(-2_500),
            partnership.day(-2 - daysAgo));
  }
}
