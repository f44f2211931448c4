package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A subject access request, over HTTP")
class SubjectAccessIT extends AbstractHttpTestCase {
  private static final String PAGE = "/p/mk-together/subject-access";
  private static final String API = MK + "/subject-access";
  private static final String PERSON = "person:tom-ferris";

  @Test
  void leads_from_the_search_to_both_downloads() {
    RawHttpUser team = businessUnit().waitingForRateLimits();
    team.get(PAGE).expect(200);
    assertThat(team.post(PAGE, "names", "").body()).contains("Enter at least one name");
    assertThat(team.post(PAGE, "names", "tom ferris").body())
        .contains("Roles and contact details of Tom Ferris", "conflict of interest");
    assertThat(send(team, PAGE, "step", "choose").body())
        .contains("Names to redact")
        .doesNotContain("#bundle");
    assertThat(send(team, PAGE, "step", "download").body()).contains("Download the redacted copy");

    for (String copy : List.of("full", "redacted")) {
      RawHttpResponse download = send(team, PAGE + "/bundle", "copy", copy);
      assertThat(download.header("Content-Type")).contains("application/zip");
      assertThat(download.header("Content-Disposition").orElseThrow())
          .contains(copy)
          .doesNotContainIgnoringCase("ferris");
    }
  }

  private static RawHttpResponse send(RawHttpUser team, String url, String button, String value) {
    return team.post(
        url,
        "names",
        "tom ferris",
        "include:" + PERSON,
        "whole",
        "other-names",
        "Sam Reed",
        button,
        value);
  }

  @Test
  void in_the_api_refuses_to_include_an_unknown_item() {
    RawHttpUser team = businessUnit().waitingForRateLimits();
    String selection =
        "{'names': ['Tom Ferris'], 'records': [{'id': '" + PERSON + "', 'include': 'whole'}]";

    team.api("POST", API + "/redacted-bundle", selection + ", 'redact': []}").expect(200);
    String unknown = ", 'redact': [], 'disclose': [{'id': 'unknown', 'reason': 'consent'}]}";
    team.api("POST", API + "/redacted-bundle", selection + unknown).expect(400);
  }

  @Test
  void is_not_found_outside_the_business_unit() {
    RawHttpUser member = as("helen-marsh");

    member.get(PAGE).expect(404);
    member.api("POST", API + "/search", "{'names': ['Tom Ferris']}").expect(404);
  }
}
