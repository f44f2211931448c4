package org.candour.deploy.crawl;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.candour.deploy.launch.Polling;

/** Collects the violations that a crawl found and counts its requests. */
final class CrawlFindings {
  private static final int TOO_OFTEN = 429;

  private static final int SHOWN = 60;

  private final List<String> all = Collections.synchronizedList(new ArrayList<>());
  private final AtomicInteger requests = new AtomicInteger();

  /** Sends the request and checks the response for strings that the user must not see. */
  CrawlResponse send(CrawlUser user, CrawlRequest ask, Set<String> hidden) {
    requests.incrementAndGet();
    CrawlResponse answer = sendWithRetry(user, ask);
    for (String mark : hidden) {
      if (answer.contains(mark) && !ask.contains(mark)) {
        add("LEAK of “" + mark + "”", user, ask, answer.toString());
      }
    }
    return answer;
  }

  /** Retries a rate-limited request, because that response says nothing about isolation. */
  private static CrawlResponse sendWithRetry(CrawlUser user, CrawlRequest ask) {
    CrawlResponse first = user.send(ask);
    return first.status() != TOO_OFTEN
        ? first
        : Polling.until(
            "the rate limit allows it", () -> user.send(ask), next -> next.status() != TOO_OFTEN);
  }

  void add(String what, CrawlUser user, CrawlRequest ask, String answer) {
    all.add(
        what + "\n  to " + user.role() + " at " + ask.operation() + ": " + ask + "\n  " + answer);
  }

  void addUnfilled(CrawlValues.MissingValueException none, CrawlUser user, CrawlEndpoint route) {
    CrawlRequest unsent =
        new CrawlRequest(route.what(), route.method(), route.template(), "", "", Map.of());
    add("CANNOT BE FILLED: " + none.getMessage(), user, unsent, "");
  }

  int requests() {
    return requests.get();
  }

  int count() {
    return all.size();
  }

  String report() {
    List<String> kept = List.copyOf(all);
    return kept.isEmpty()
        ? ""
        : kept.size()
            + " findings, "
            + kept.stream().filter(finding -> finding.startsWith("LEAK")).count()
            + " of them leaks. These come first:\n"
            + String.join("\n", kept.subList(0, Math.min(SHOWN, kept.size())));
  }
}
