package org.candour.deploy.crawl;

import static org.candour.deploy.crawl.Role.DECIDER;
import static org.candour.deploy.crawl.Role.UNIT;

import com.fasterxml.jackson.databind.JsonNode;

/** Takes the release of a case's publishing step through its stages. The decider checks it. */
final class CanaryRelease {
  private final CanaryCase subject;
  private long draft;

  CanaryRelease(CanaryCase subject) {
    this.subject = subject;
  }

  void prepare(Canary text, String moreFields) {
    draft =
        send(UNIT, "'prepare-release', 'title': '$%1$s', 'summary': '$%1$s'%2$s", text, moreFields)
            .at("/releases/0/draft/number")
            .asLong();
  }

  void submitAndReturn() {
    submit();
    send(DECIDER, "'return-release', 'draft': %s, 'reason': '$RELEASE_REASON'", draft);
  }

  void publish(String where) {
    submit();
    send(DECIDER, "'confirm-release', 'draft': %s", draft);
    send(UNIT, "'publish-release', 'draft': %s, %s", draft, where);
  }

  void withdraw() {
    send(UNIT, "'withdraw-release', 'urgent': true, 'reason': '$RELEASE_REASON'");
  }

  private void submit() {
    send(
        UNIT,
        "'submit-release', 'draft': %s, 'checker': '@DECIDER', 'reason': '$MATCH_REASON', 'lookedAtUnchecked': true",
        draft);
  }

  private JsonNode send(Role role, String command, Object... values) {
    return subject.post(
        role,
        subject.caseUrl() + "/publication/entries",
        "{'review': 'review-1', 'step': '"
            + subject.id("publishing step")
            + "', 'do': "
            + command
            + "}",
        values);
  }
}
