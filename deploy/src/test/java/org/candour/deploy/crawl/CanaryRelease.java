package org.candour.deploy.crawl;

import static org.candour.deploy.crawl.Role.DECIDER;
import static org.candour.deploy.crawl.Role.UNIT;

import com.fasterxml.jackson.databind.JsonNode;

/** Takes the release of a case's publishing step through its stages. The decider checks it. */
final class CanaryRelease {
  private final CanaryCase subject;
  private final String step;
  private final int position;
  private long draft;

  /** The position is that of the step among the case's releases. */
  CanaryRelease(CanaryCase subject, String step, int position) {
    this.subject = subject;
    this.step = step;
    this.position = position;
  }

  void prepare(Canary text, String moreFields) {
    draft =
        send(UNIT, "'prepare-release', 'title': '$%1$s', 'summary': '$%1$s'%2$s", text, moreFields)
            .at("/draft/number")
            .asLong();
  }

  void submitAndReturn() {
    submit();
    send(DECIDER, "'return-release', 'draft': %s, 'reason': '$RELEASE_REASON'", draft);
  }

  JsonNode publish(Role publisher, String moreFields) {
    submit();
    send(DECIDER, "'confirm-release', 'draft': %s", draft);
    return send(publisher, "'publish-release', 'draft': %s%s", draft, moreFields);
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
    String body = "{'review': 'review-1', 'step': '" + step + "', 'do': " + command + "}";
    return subject
        .post(role, subject.caseUrl() + "/publication/entries", body, values)
        .at("/releases/" + position);
  }
}
