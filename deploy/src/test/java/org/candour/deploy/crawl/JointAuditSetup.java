package org.candour.deploy.crawl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Makes a joint audit of "No further action" for a crawl, through its pages. */
record JointAuditSetup(CrawlUser scrutineer) {
  private static final String PAGES = "/scrutiny/joint";
  private static final String FIGURE = "outcome-no-further-action";

  /** Draws the samples, and returns the audit's id. */
  String draw(String... partnerships) {
    String url = PAGES + "?figure=" + FIGURE;
    String id = hiddenField(url, "id");
    post(url, "&id=" + id + "&size=1&partnership=" + String.join("&partnership=", partnerships));
    return id;
  }

  void conclude(String id, String word) {
    String url = PAGES + "/" + id + "/conclusions";
    post(url, "&revision=" + hiddenField(url, "revision") + "&text=" + word);
  }

  /** Returns the values of its routes' parameters. */
  static Map<String, String> values(String id) {
    Map<String, String> values = new HashMap<>(Map.of("joint", id, "figure", FIGURE));
    List.of("type", "year", "years", "received", "show", "measure")
        .forEach(name -> values.put(PAGES + ":" + name, ""));
    return values;
  }

  private String hiddenField(String url, String name) {
    CrawlResponse page = scrutineer.send(CrawlRequest.get("a joint audit", url));
    return Pattern.compile("name=\"" + name + "\" value=\"([^\"]+)\"")
        .matcher(page.body())
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(page))
        .group(1);
  }

  private void post(String url, String fields) {
    CrawlResponse answer = scrutineer.send(scrutineer.form(url, fields));
    assertThat(answer.status()).as(answer::toString).isEqualTo(303);
  }
}
