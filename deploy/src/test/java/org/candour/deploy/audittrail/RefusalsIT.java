package org.candour.deploy.audittrail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.SharedService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The refusal log, as an API client reads it")
class RefusalsIT {
  private static final String MK = "/partnerships/mk-together";

  private static TestApiClient as(String partnership, String person) throws Exception {
    URI service = SharedService.get().baseUrl();
    String token =
        DemoSignInClient.of(HttpClient.newHttpClient(), service)
            .token(new DemoSignInClient.Person(partnership, person));
    return TestApiClient.of(service.resolve("/api"), token);
  }

  @Test
  void is_visible_at_once_and_only_to_the_business_unit_and_the_scrutineer() throws Exception {
    TestApiClient team = as("mk-together", "grace-adeyemi");
    String at = MK + "/cases/" + team.get(MK + "/cases").body().at("/cases/0/reference").asText();
    String tooEarly =
        "{'do': 'endorse', 'review': 'review-1', 'step': 'no-such-step', 'outcome': 'yes'}";
    int status = team.post(at + "/entries", tooEarly, "If-Match", "\"0000\"").status();
    assertTrue(status == 409 || status == 412 || status == 422, "" + status);
    for (TestApiClient reader : new TestApiClient[] {team, as("mk-together", "imran-qureshi")}) {
      JsonNode newest = reader.get(MK + "/refusals", "Refusals").body().at("/refusals/0");
      assertEquals("Grace Adeyemi", newest.path("name").asText());
      assertEquals("endorse", newest.path("operation").asText());
      assertTrue(at.endsWith(newest.path("reference").asText("none")), newest.toString());
      assertFalse(newest.toString().contains("no-such-step"));
    }
    as("dudley", "angela-dunn").get(MK + "/refusals").expectStatus(404);
  }
}
