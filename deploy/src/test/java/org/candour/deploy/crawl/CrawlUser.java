package org.candour.deploy.crawl;

import static org.candour.deploy.launch.Unchecked.unchecked;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.candour.deploy.launch.DemoSignInClient;

/**
 * A caller in the crawl, who uses a bearer token on the REST API and a session cookie on the pages.
 *
 * @param role their role in their own partnership
 * @param token empty if not signed in
 * @param session empty if not signed in
 */
record CrawlUser(
    String role,
    Optional<String> token,
    Optional<String> session,
    DemoSignInClient door,
    SharedCookieJar browser) {
  static CrawlUser signedIn(
      DemoSignInClient door, SharedCookieJar browser, String role, DemoSignInClient.Person person) {
    return new CrawlUser(
        role,
        Optional.of(unchecked(() -> door.token(person))),
        Optional.of(unchecked(() -> door.session(person))),
        door,
        browser);
  }

  /** Creates a caller who uses only the REST API. */
  static CrawlUser apiOnly(
      DemoSignInClient door, SharedCookieJar browser, String role, DemoSignInClient.Person person) {
    return new CrawlUser(
        role, Optional.of(unchecked(() -> door.token(person))), Optional.empty(), door, browser);
  }

  static CrawlUser notSignedIn(DemoSignInClient door, SharedCookieJar browser) {
    return new CrawlUser("not signed in", Optional.empty(), Optional.empty(), door, browser);
  }

  /** Creates a caller who continues on a page after their session has expired. */
  static CrawlUser withExpiredSession(
      DemoSignInClient door, SharedCookieJar browser, DemoSignInClient.Person person) {
    Optional<String> session = Optional.of(unchecked(() -> door.session(person)));
    CrawlUser late = new CrawlUser("too late", Optional.empty(), session, door, browser);
    CrawlResponse out = late.send(late.form("/sign-out", ""));
    if (!out.isSuccessful()) {
      throw new IllegalStateException(out.toString());
    }
    return late;
  }

  /** Builds a form post from this browser with these already encoded fields. */
  CrawlRequest form(String path, String fields) {
    return new CrawlRequest(
        "a form",
        "POST",
        path,
        "application/x-www-form-urlencoded",
        "csrf=" + door.formToken() + fields,
        Map.of());
  }

  CrawlResponse send(CrawlRequest ask) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(door.service().resolve(ask.path())).timeout(Duration.ofMinutes(4));
    if (ask.isApiRequest()) {
      token.ifPresent(t -> request.header("Authorization", "Bearer " + t));
    } else {
      String cookies = "candour-form=" + door.formToken() + browser.cookies();
      request.header("Cookie", session.map(s -> "candour=" + s + "; " + cookies).orElse(cookies));
    }
    ask.headers().forEach(request::header);
    if (!ask.type().isEmpty()) {
      request.header("Content-Type", ask.type());
    }
    request.method(
        ask.method(),
        ask.body().isEmpty()
            ? HttpRequest.BodyPublishers.noBody()
            : HttpRequest.BodyPublishers.ofString(ask.body()));
    HttpResponse<String> answer =
        unchecked(() -> door.http().send(request.build(), UnzippingBodyHandler.text()));
    browser.take(answer.headers().allValues("Set-Cookie"));
    return CrawlResponse.of(answer);
  }

  /** Sends a request that must succeed. */
  JsonNode json(CrawlRequest request) {
    return request.parse(request.sendConfirming(this::send));
  }

  /** Posts JSON that has single quotes. The request must succeed. */
  JsonNode post(String path, String json) {
    return json(CrawlRequest.json("", path, json.replace('\'', '"')));
  }
}
