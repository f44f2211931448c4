package org.candour.deploy.launch;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.deploy.api.TestApiClient;

/** A client for the demo's sign-in page: the users it lists and the token it issues to each. */
public record DemoSignInClient(HttpClient http, URI service, String page, String formToken) {
  private static final Pattern LISTED =
      Pattern.compile("id=\"p-([^\"]+)\"|name=\"person\" value=\"([^\"]+)\"");

  /** A user listed on the page. */
  public record Person(String partnership, String id) {}

  public static DemoSignInClient of(HttpClient http, URI service)
      throws IOException, InterruptedException {
    HttpResponse<String> answer = signInPage(http, service);
    return new DemoSignInClient(http, service, answer.body(), cookie(answer, "candour-form"));
  }

  /**
   * Takes the form's token from its header, as released programs do. {@link #of} reads the cookie,
   * because it also signs in to release 1.2.0, which sent no such header.
   */
  public static DemoSignInClient readingHeader(HttpClient http, URI service)
      throws IOException, InterruptedException {
    HttpResponse<String> answer = signInPage(http, service);
    String token = answer.headers().firstValue("X-Candour-Form").orElseThrow();
    return new DemoSignInClient(http, service, answer.body(), token);
  }

  private static HttpResponse<String> signInPage(HttpClient http, URI service)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(service.resolve("/sign-in")).build(), BodyHandlers.ofString());
  }

  /** Returns an API client for one of a demo's users. */
  public static TestApiClient api(URI service, String person)
      throws IOException, InterruptedException {
    String token = of(HttpClient.newHttpClient(), service).token(new Person("", person));
    return TestApiClient.of(service.resolve("/api"), token);
  }

  public List<Person> people() {
    List<Person> people = new ArrayList<>();
    String partnership = "";
    Matcher listed = LISTED.matcher(page);
    while (listed.find()) {
      if (listed.group(1) == null) {
        people.add(new Person(partnership, listed.group(2)));
      } else {
        partnership = listed.group(1);
      }
    }
    return people;
  }

  /** Returns the bearer token that the demo issues to API clients. */
  public String token(Person person) throws IOException, InterruptedException {
    return http.send(form("/sign-in/people/token", person), BodyHandlers.ofString()).body();
  }

  /** Signs in as the page does and returns the session cookie. */
  public String session(Person person) throws IOException, InterruptedException {
    return cookie(http.send(form("/sign-in", person), BodyHandlers.ofString()), "candour");
  }

  private HttpRequest form(String path, Person person) {
    return Http.form("person=" + person.id() + "&csrf=" + formToken)
        .uri(service.resolve(path))
        .header("Cookie", "candour-form=" + formToken)
        .build();
  }

  private static String cookie(HttpResponse<String> answer, String name) {
    return answer.headers().allValues("Set-Cookie").stream()
        .filter(cookie -> cookie.startsWith(name + "="))
        .map(cookie -> cookie.substring(name.length() + 1).replaceFirst(";.*", ""))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(answer.statusCode() + " " + answer.body()));
  }
}
