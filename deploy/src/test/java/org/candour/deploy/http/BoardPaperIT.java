package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The board paper, over HTTP")
class BoardPaperIT extends AbstractHttpTestCase {
  private static final String FOR_PUBLICATION = "publication";

  @Test
  void the_page_and_the_api_select_the_version_for_publication_with_the_same_query() {
    RawHttpUser team = businessUnit().waitingForRateLimits();
    String query = "purpose=publication";
    String link = "/p/mk-together/overview/download/pdf?" + query;

    assertThat(fileName(team.get(link))).contains(FOR_PUBLICATION);
    assertThat(fileName(team.api("GET", MK + "/overview/pdf?" + query, "")))
        .contains(FOR_PUBLICATION);
    assertThat(fileName(team.api("GET", MK + "/overview/pdf", ""))).doesNotContain(FOR_PUBLICATION);
  }

  private static String fileName(RawHttpResponse download) {
    assertThat(download.status()).isEqualTo(200);
    return download.header("Content-Disposition").orElseThrow();
  }
}
