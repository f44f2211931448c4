package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Pins the response headers that programs written for a release can read. {@code HeadersIT} has the
 * security headers, and {@code ApiIT} those that the API's specification describes.
 */
@DisplayName("The headers that releases have sent")
class ReleasedHeadersIT extends AbstractHttpTestCase {
  private static final String FORM = "X-Candour-Form";

  @Test
  void the_sign_in_page_gives_the_token_of_its_form_and_its_cookie() {
    RawHttpUser program = new RawHttpUser(baseUrl());
    RawHttpResponse page = program.get("/sign-in");

    assertThat(program.token()).hasSize(48);
    assertThat(page.all(FORM)).containsExactly(program.token());
    assertThat(page.all("Set-Cookie"))
        .singleElement()
        .asString()
        .startsWith("candour-form=" + program.token() + ";");

    RawHttpResponse again = program.get("/sign-in");
    assertThat(again.all(FORM)).isEqualTo(page.all(FORM));
    assertThat(again.all("Set-Cookie")).isEmpty();
    assertThat(raw("HEAD /sign-in HTTP/1.1").all(FORM)).hasSize(1);
  }

  @Test
  void a_program_may_send_the_token_back_in_the_header() {
    RawHttpUser program = new RawHttpUser(baseUrl()).waitingForRateLimits();
    String token = program.get("/sign-in").header(FORM).orElseThrow();
    String form = "person=grace-adeyemi";

    program.postBody("/sign-in", form, FORM, "0".repeat(48)).expect(403);
    RawHttpResponse signedIn = program.postBody("/sign-in", form, FORM, token).expect(303);

    assertThat(signedIn.all("Location")).containsExactly("/");
    assertThat(signedIn.all("Set-Cookie")).anyMatch(cookie -> cookie.startsWith("candour="));
  }

  @Test
  void a_form_that_arrives_without_the_cookie_does_not_replace_it() {
    RawHttpUser stranger = new RawHttpUser(baseUrl()).waitingForRateLimits();

    RawHttpResponse refused = stranger.postBody("/sign-in", "a=b", FORM, "0".repeat(48));

    assertThat(refused.expect(403).all("Set-Cookie")).isEmpty();
  }

  @Test
  void every_page_gives_the_token_and_is_not_stored() {
    RawHttpUser team = businessUnit().waitingForRateLimits();

    RawHttpResponse page = team.get("/p/mk-together/work");

    assertPage(200, page);
    assertThat(page.all(FORM)).containsExactly(team.token());
    assertThat(page.all("Cache-Control")).containsExactly("no-store");
  }

  @Test
  void a_redirect_to_sign_in_is_relative_and_gives_the_token() {
    RawHttpResponse redirect = raw("GET /p/mk-together/work HTTP/1.1").expect(303);

    assertThat(redirect.all("Location")).containsExactly("/sign-in?to=/p/mk-together/work");
    assertThat(redirect.all(FORM)).hasSize(1);
  }

  @Test
  void a_download_has_a_name_and_a_type_and_no_token() {
    RawHttpResponse download =
        businessUnit().waitingForRateLimits().get("/p/mk-together/spreadsheets/cases").expect(200);

    assertThat(download.header("Content-Disposition").orElseThrow())
        .startsWith("attachment; filename=")
        .contains(".xlsx");
    assertThat(download.all("Content-Type"))
        .containsExactly("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");
    assertThat(download.all("Cache-Control")).containsExactly("no-store");
    assertThat(download.all(FORM)).isEmpty();
  }

  @Test
  void a_static_file_may_be_cached_and_has_no_token() {
    RawHttpResponse file = raw("GET /static/candour.css HTTP/1.1").expect(200);

    assertThat(file.all("Cache-Control")).containsExactly("public, max-age=3600");
    assertThat(file.all(FORM)).isEmpty();
    raw("GET /static/candour.css HTTP/1.1\nIf-None-Match: " + file.header("ETag").orElseThrow())
        .expect(304);
  }

  @Test
  void the_api_names_the_methods_that_it_allows_and_has_no_token() {
    RawHttpResponse refused = businessUnit().api("PUT", "/partnerships", "{}").expect(405);

    assertThat(refused.header("Allow").orElseThrow()).contains("GET").doesNotContain("PUT");
    assertThat(refused.header("Content-Type").orElseThrow()).startsWith("application/problem+json");
    assertThat(refused.all(FORM)).isEmpty();
  }
}
