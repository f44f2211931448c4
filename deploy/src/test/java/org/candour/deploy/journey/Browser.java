package org.candour.deploy.journey;

import java.net.HttpCookie;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;

/** One person's browser, without JavaScript. It fails on any page that is an error. */
final class Browser {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String BOUNDARY = "journey-boundary";
  private static final AtomicInteger BROWSERS = new AtomicInteger();

  private final Map<String, String> cookies = new HashMap<>();

  /** What the proxy reports, so that the browsers do not share one rate limit. */
  private final String ipAddress = "2001:db8:%x::1".formatted(BROWSERS.incrementAndGet());

  Browser withSession(String secret) {
    cookies.put("candour", secret);
    return this;
  }

  Page open(URI url) {
    return send(HttpRequest.newBuilder(url), url);
  }

  /** Follows a link, or sends a button's form. */
  Page use(Element control) {
    if (control.is("a")) {
      return open(URI.create(control.absUrl("href")));
    }
    Form form = Form.of(control);
    URI here = URI.create(control.baseUri());
    Element source = control.hasAttr("formaction") ? control : form.element();
    String attribute = control.hasAttr("formaction") ? "formaction" : "action";
    URI url = source.attr(attribute).isEmpty() ? here : URI.create(source.absUrl(attribute));
    if (!form.element().attr("method").equals("post")) {
      return open(url.resolve(url.getRawPath() + "?" + encoded(form.values(control))));
    }
    boolean multipart = form.element().hasAttr("enctype") || control.hasAttr("formenctype");
    return send(
        HttpRequest.newBuilder(url)
            .header(
                "Content-Type",
                multipart
                    ? "multipart/form-data; boundary=" + BOUNDARY
                    : "application/x-www-form-urlencoded")
            .POST(
                multipart
                    ? BodyPublishers.ofByteArrays(parts(form, control))
                    : BodyPublishers.ofString(encoded(form.values(control)))),
        url);
  }

  private static String encoded(List<Map.Entry<String, String>> values) {
    return values.stream()
        .map(pair -> encoded(pair.getKey()) + "=" + encoded(pair.getValue()))
        .collect(Collectors.joining("&"));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static List<byte[]> parts(Form form, Element button) {
    String opening = "--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=\"";
    List<byte[]> parts = new ArrayList<>();
    for (Map.Entry<String, String> pair : form.values(button)) {
      parts.add(bytes(opening + pair.getKey() + "\"\r\n\r\n" + pair.getValue() + "\r\n"));
    }
    for (Element file : form.chosenFiles()) {
      parts.add(bytes(opening + file.attr("name") + "\"; filename=\"" + file.val() + "\"\r\n\r\n"));
      parts.add(InventedFile.pdf());
      parts.add(bytes("\r\n"));
    }
    parts.add(bytes("--" + BOUNDARY + "--\r\n"));
    return parts;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private Page send(HttpRequest.Builder request, URI url) {
    request.header("X-Forwarded-For", ipAddress);
    cookies.forEach((name, value) -> request.header("Cookie", name + "=" + value));
    HttpResponse<String> response = HTTP.sendAsync(request.build(), BodyHandlers.ofString()).join();
    for (String set : response.headers().allValues("Set-Cookie")) {
      HttpCookie cookie = HttpCookie.parse(set).get(0);
      cookies.compute(
          cookie.getName(), (name, old) -> cookie.getMaxAge() == 0 ? null : cookie.getValue());
    }
    Optional<String> next = response.headers().firstValue("Location");
    if (next.isPresent()) {
      return open(url.resolve(next.get()));
    }
    Page page = new Page(url, response.statusCode(), Jsoup.parse(response.body(), url.toString()));
    if (page.status() >= 400 && !page.hasErrors()) {
      throw new AssertionError("The page is an error: " + page);
    }
    return page;
  }
}
