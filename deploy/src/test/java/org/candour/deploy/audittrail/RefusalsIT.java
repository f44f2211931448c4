package org.candour.deploy.audittrail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import org.candour.api.auth.TokenIssuer;
import org.candour.deploy.api.ServedOpenApiSchemas;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.container.ApplicationWar;
import org.candour.domain.tenancy.PersonId;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("long")
@DisplayName("The refusal log, as an API client reads it")
@ExtendWith(ArquillianExtension.class)
class RefusalsIT {
  private static final String MK = "/partnerships/mk-together";

  @ArquillianResource private URI application;

  @Deployment(testable = false)
  public static WebArchive application() {
    return ApplicationWar.with();
  }

  private TestApiClient as(String person) {
    URI api = application.resolve("api");
    TestApiClient nobody =
        new TestApiClient(api, Optional.empty(), new ServedOpenApiSchemas("components: {}"));
    ServedOpenApiSchemas schemas =
        new ServedOpenApiSchemas(
            nobody.send(nobody.request("/openapi").GET()).expectStatus(200).whole().body());
    String token =
        new TokenIssuer(
                System.getProperty("candour.demonstration.signing-key"),
                System.getProperty("mp.jwt.verify.issuer"),
                "candour")
            .issue(new PersonId(person), Instant.now());
    return new TestApiClient(api, Optional.of(token), schemas);
  }

  @Test
  void is_visible_at_once_and_only_to_the_business_unit_and_the_scrutineer() {
    TestApiClient team = as("grace-adeyemi");
    String at = MK + "/cases/" + team.get(MK + "/cases").body().at("/cases/0/reference").asText();
    String tooEarly =
        "{'do': 'endorse', 'review': 'review-1', 'step': 'no-such-step', 'outcome': 'yes'}";
    int status = team.post(at + "/entries", tooEarly, "If-Match", "\"0000\"").status();
    assertTrue(status == 409 || status == 412 || status == 422, "" + status);
    for (TestApiClient reader : new TestApiClient[] {team, as("imran-qureshi")}) {
      JsonNode newest = reader.get(MK + "/refusals", "Refusals").body().at("/refusals/0");
      assertEquals("Grace Adeyemi", newest.path("name").asText());
      assertEquals("endorse", newest.path("operation").asText());
      assertTrue(at.endsWith(newest.path("reference").asText("none")), newest.toString());
      assertFalse(newest.toString().contains("no-such-step"));
    }
    as("angela-dunn").get(MK + "/refusals").expectStatus(404);
  }
}
