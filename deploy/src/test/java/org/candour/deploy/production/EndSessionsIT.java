package org.candour.deploy.production;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.launch.Polling;
import org.candour.domain.time.LondonTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@DisplayName("In the running service, ending a person's sessions")
@ExtendWith(ProductionLikeService.Resolver.class)
@Tag("long")
class EndSessionsIT {
  private static final String API = "/partnerships/" + ProductionLikeService.PARTNERSHIP;
  private static final String PAGES = "/p/" + ProductionLikeService.PARTNERSHIP;

  private final ProductionLikeService service;
  private final String person = "invited-" + UUID.randomUUID();

  EndSessionsIT(ProductionLikeService service) {
    this.service = service;
  }

  private TestApiClient client(TestJwtBuilder token) throws GeneralSecurityException {
    return TestApiClient.of(service.api(), token.signedBy(service.issuer().key()));
  }

  private TestJwtBuilder account(String id) {
    return service.issuer().draft(id).withClaim("iat", Instant.now().getEpochSecond());
  }

  @Test
  void refuses_their_browser_their_tokens_and_the_providers_session() throws Exception {
    TestApiClient businessUnit = client(account(ProductionLikeService.OPERATOR));
    for (String entry :
        List.of(
            "'do':'name-person','name':'Jo Hartley'",
            "'do':'appoint','kind':'agency','agency':'tvp','from':'"
                + LondonTime.dayOf(Instant.now())
                + "'")) {
      businessUnit
          .post(API + "/people/entries", "{'person':'" + person + "'," + entry + "}")
          .expectStatus(200);
    }
    long signedIn = Instant.now().getEpochSecond();
    TestApiClient token = client(account(person));
    token.get(API).expectStatus(200);
    PageSession browser = PageSession.signIn(service, account(person), true);
    assertThat(
            browser
                .get(PAGES + "/people/sessions?who=" + ProductionLikeService.OPERATOR)
                .statusCode())
        .isEqualTo(404);
    URI provider =
        URI.create(browser.get("/sign-in/go").headers().firstValue("Location").orElseThrow());
    String earlierSignIn = service.issuer().authorize(provider, account(person), true);

    PageSession manager =
        PageSession.signIn(service, account(ProductionLikeService.OPERATOR), true);
    assertThat(manager.get(PAGES + "/people/workbook").statusCode()).isEqualTo(200);
    assertThat(manager.submit(PAGES + "/people/sessions?who=" + person, "Sign them out", "").body())
        .contains("They have been signed out everywhere");
    long ended = Instant.now().getEpochSecond();

    assertThat(browser.get(PAGES + "/work").statusCode()).isEqualTo(303);
    HttpResponse<String> again = browser.get("/sign-in/back?" + earlierSignIn);
    assertThat(again.statusCode()).isEqualTo(403);
    assertThat(again.body()).contains("prompt=login");
    Polling.until(
        "the token is refused", () -> token.get(API).whole().statusCode(), status -> status == 401);
    Polling.until(
        "the next second", () -> Instant.now().getEpochSecond(), second -> second > ended);
    client(account(person).withClaim("auth_time", signedIn)).get(API).expectStatus(401);
    client(account(person)).get(API).expectStatus(200);
    assertThat(
            PageSession.signIn(service, account(person), true).get(PAGES + "/account").statusCode())
        .isEqualTo(200);

    assertThat(manager.get(PAGES + "/people/history").body())
        .contains("Sessions ended: Jo Hartley");
    assertThat(service.log())
        .contains(
            "event=sessions-ended subject=" + person,
            "event=sign-in-failed person=" + person,
            "event=token-rejected person=" + person,
            "event=access-refused person=%s partnership=%s"
                .formatted(person, ProductionLikeService.PARTNERSHIP),
            "event=data-exported person=" + ProductionLikeService.OPERATOR)
        .doesNotContain("Hartley");
  }
}
