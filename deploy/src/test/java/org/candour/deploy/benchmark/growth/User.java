package org.candour.deploy.benchmark.growth;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.deploy.launch.Http;
import org.jsoup.nodes.FormElement;

/**
 * A person who is signed in to the pages and the API. Paths are relative to their partnership, and
 * JSON is written with single quotation marks.
 */
record User(Client client, String partnership, String id, String token, String cookies) {
  Answer page(String path) {
    return pageAt("/p/" + partnership + path);
  }

  /** Opens a page by its whole path, and follows any redirect. */
  Answer pageAt(String path) {
    return browse(client.request(path));
  }

  /** Submits the page's form that has the first of these fields, which are names and values. */
  Answer submit(Answer page, String... fields) {
    FormElement form = page.html().select("main form:has([name=" + fields[0] + "])").forms().get(0);
    Set<String> typed =
        IntStream.range(0, fields.length / 2)
            .mapToObj(pair -> fields[2 * pair])
            .collect(Collectors.toSet());
    List<String> sent = new ArrayList<>(List.of(fields));
    form.formData().stream()
        .filter(field -> !typed.contains(field.key()))
        .forEach(field -> sent.addAll(List.of(field.key(), field.value())));
    return browse(Http.form(Http.encode(sent)).uri(URI.create(form.absUrl("action"))));
  }

  private Answer browse(HttpRequest.Builder request) {
    HttpResponse<byte[]> response = client.send(request.header("Cookie", cookies).build());
    return response.statusCode() < 300
        ? new Answer(response)
        : pageAt(Http.header(response, "Location"));
  }

  Answer get(String path) {
    return call(api(path));
  }

  /** Calls the API by a whole path. */
  Answer getAt(String path) {
    return call(client.request(path));
  }

  Answer post(String path, String json) {
    return call(withJson(path, json));
  }

  /** Posts a command that needs the ETag of the case or meeting at this path. */
  Answer postUnchanged(String path, String json) {
    String tag = Http.header(get(path).response(), "ETag");
    return call(withJson(path + "/entries", json).header("If-Match", tag));
  }

  Answer upload(String path, String file) {
    return call(
        api(path)
            .header("Content-Type", "application/octet-stream")
            .POST(BodyPublishers.ofString(file)));
  }

  private HttpRequest.Builder withJson(String path, String json) {
    return api(path)
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString(json.replace('\'', '"')));
  }

  private HttpRequest.Builder api(String path) {
    return client.request("/api/partnerships/" + partnership + path);
  }

  private Answer call(HttpRequest.Builder request) {
    return new Answer(client.send(request.header("Authorization", "Bearer " + token).build()));
  }
}
