package org.candour.deploy.crawl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Two crawled responses")
class CrawlResponseTest {
  private static CrawlResponse refusal(String time, String step) {
    String body = "28 December 2026 at " + time + " is too early for " + step;
    return new CrawlResponse(422, "", body).normalised();
  }

  @Test
  void are_the_same_if_only_the_time_of_the_request_differs() {
    assertEquals(refusal("2:45pm", "notice"), refusal("2:46pm", "notice"));
    assertEquals(refusal("11:59am", "notice"), refusal("midday", "notice"));
    assertEquals(refusal("2:59pm", "notice"), refusal("3pm", "notice"));
    assertNotEquals(refusal("2:45pm", "notice"), refusal("2:45pm", "report"));
  }
}
