package org.candour.deploy.benchmark;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.deploy.launch.DemoSignInClient;

/** An HTTP client that uses the service's pages as a browser does, with its cookies. */
record PageClient(HttpClient http, URI service, String cookies, String formToken) {
  private static final Pattern FORM = Pattern.compile("(?s)<form\\b.*?</form>");
  private static final Pattern HIDDEN =
      Pattern.compile("<input type=\"hidden\" name=\"([^\"]+)\" value=\"([^\"]*)\"");
  private static final int MAX_TRIES = 10;
  private static final String BOUNDARY = "a-form-with-a-file";

  static PageClient of(DemoSignInClient door, DemoSignInClient.Person person)
      throws IOException, InterruptedException {
    return of(door, door.session(person));
  }

  /** Returns a client for a session that has already begun. */
  static PageClient of(DemoSignInClient door, String session) {
    return new PageClient(
        door.http(),
        door.service(),
        "candour-form=" + door.formToken() + "; candour=" + session,
        door.formToken());
  }

  PageClient using(HttpClient other) {
    return new PageClient(other, service, cookies, formToken);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(service.resolve(path)).header("Cookie", cookies);
  }

  String page(String path) throws IOException, InterruptedException {
    return patiently(path, BodyHandlers.ofString());
  }

  /** Tries again a few times if the service asks for that, as a user would. */
  private <T> T patiently(String path, HttpResponse.BodyHandler<T> body)
      throws IOException, InterruptedException {
    HttpResponse<T> answer = http.send(request(path).build(), body);
    for (int tries = 1; tries < MAX_TRIES && retryAfter(answer).isPresent(); tries++) {
      TimeUnit.SECONDS.sleep(retryAfter(answer).getAsLong());
      answer = http.send(request(path).build(), body);
    }
    return expect(answer, 200).body();
  }

  private static OptionalLong retryAfter(HttpResponse<?> answer) {
    return answer.statusCode() == 503
        ? answer.headers().firstValueAsLong("Retry-After")
        : OptionalLong.empty();
  }

  /** Thrown when an overloaded service refuses a read in the proper way. */
  static final class BusyException extends IOException {
    private static final long serialVersionUID = 1;
  }

  /** Returns a page after any redirects, unless one leads to signing in. */
  String follow(String path) throws IOException, InterruptedException {
    HttpResponse<String> answer = http.send(request(path).build(), BodyHandlers.ofString());
    if (retryAfter(answer).isPresent() && answer.body().contains("The service is busy")) {
      throw new BusyException();
    }
    String location = answer.headers().firstValue("Location").orElse("");
    return location.contains("/p/") && !location.contains("sign-in")
        ? follow(location)
        : expect(answer, 200).body();
  }

  int status(String path) throws IOException, InterruptedException {
    return http.send(request(path).build(), BodyHandlers.discarding()).statusCode();
  }

  InputStream file(String path) throws IOException, InterruptedException {
    return patiently(path, BodyHandlers.ofInputStream());
  }

  /** Returns the target of the first link on the page that matches the pattern. */
  static String link(String page, String pattern) {
    Matcher link = Pattern.compile("href=\"(" + pattern + ")\"").matcher(page);
    if (!link.find()) {
      throw new IllegalStateException("no link " + pattern + " in " + page);
    }
    return link.group(1);
  }

  /** Returns the hidden fields of the form that contains this text. */
  static Map<String, String> hidden(String page, String within) {
    String form =
        FORM.matcher(page)
            .results()
            .map(match -> match.group())
            .filter(formHtml -> formHtml.contains(within))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("no form with " + within + " in " + page));
    Map<String, String> fields = new LinkedHashMap<>();
    HIDDEN
        .matcher(form)
        .results()
        .forEach(
            input ->
                fields.put(
                    input.group(1), input.group(2).replace("&quot;", "\"").replace("&amp;", "&")));
    return fields;
  }

  /** Submits a form that must be accepted and returns the redirect target. */
  String send(String path, Map<String, String> fields) throws IOException, InterruptedException {
    String form =
        fields.entrySet().stream()
            .map(field -> field.getKey() + "=" + encoded(field.getValue()))
            .collect(Collectors.joining("&"));
    HttpRequest request =
        request(path)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(form + "&csrf=" + formToken))
            .build();
    return expect(http.send(request, BodyHandlers.ofString()), 303)
        .headers()
        .firstValue("Location")
        .orElseThrow();
  }

  /** Submits a form with a file and returns the response page. */
  String send(String path, String field, String name, SampleUpload file, int status)
      throws IOException, InterruptedException {
    String before = part("csrf") + formToken + "\r\n" + part(field + "\"; filename=\"" + name);
    byte[] head = before.getBytes(StandardCharsets.UTF_8);
    byte[] end = ("\r\n--" + BOUNDARY + "--\r\n").getBytes(StandardCharsets.UTF_8);
    BodyPublisher body =
        BodyPublishers.ofInputStream(
            () ->
                new SequenceInputStream(
                    new SequenceInputStream(new ByteArrayInputStream(head), file.open()),
                    new ByteArrayInputStream(end)));
    HttpRequest request =
        request(path)
            .header("Content-Type", "multipart/form-data; boundary=" + BOUNDARY)
            .POST(BodyPublishers.fromPublisher(body, head.length + file.length() + end.length))
            .build();
    return expect(http.send(request, BodyHandlers.ofString()), status).body();
  }

  private static String part(String name) {
    return "--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n";
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  static <T> HttpResponse<T> expect(HttpResponse<T> answer, int status) {
    if (answer.statusCode() != status) {
      throw new IllegalStateException(
          answer.request().uri() + " answers " + answer.statusCode() + " " + answer.body());
    }
    return answer;
  }
}
