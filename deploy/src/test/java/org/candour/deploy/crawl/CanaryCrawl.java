package org.candour.deploy.crawl;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Reads one case through every channel, in each of its roles. */
final class CanaryCrawl {
  private final CanaryCase subject;
  private final CanaryRoutes urls;
  private final Set<String> answered;
  private final List<String> problems = new ArrayList<>();

  /**
   * For one case.
   *
   * @param answered collects the routes that have answered any user successfully
   */
  CanaryCrawl(CanaryCase subject, Set<String> answered) {
    this.subject = subject;
    this.urls = new CanaryRoutes(subject);
    this.answered = answered;
  }

  /** Crawls, and returns every difference from the table. */
  List<String> run(Function<Role, List<CrawlEndpoint>> routes) {
    for (Role role : subject.roles()) {
      subject.ids("pack").forEach(pack -> requestPdf(role, pack));
      routes.apply(role).forEach(route -> read(role, route));
      search(role);
      requestSubjectAccess(role);
    }
    problems.addAll(subject.disclosures().differences(subject.roles()));
    return problems;
  }

  private void read(Role role, CrawlEndpoint route) {
    for (String url : urls.urls(route)) {
      CrawlResponse response = subject.send(role, get(route.what(), url));
      if (response.isSuccessful()) {
        answered.add(route.what());
      } else if (response.status() >= 500 || response.status() == 429) {
        problems.add("ERROR: " + role + " gets " + response.status() + " from " + url);
      }
    }
  }

  /** Each reader of a pack gets a PDF of the parts that they may read, built on request. */
  private void requestPdf(Role role, String pack) {
    CrawlRequest request =
        new CrawlRequest("request for a PDF", "POST", pack + "/pdf", "", "", Map.of());
    if (subject.send(role, request).isSuccessful()) {
      CrawlRequest download = get("PDF of a pack", pack + "/pdf");
      Polling.until(role + " has " + pack, () -> subject.send(role, download).isSuccessful());
    }
  }

  /**
   * A search for text that the role must not read has to be answered exactly like a search for a
   * word that is stored nowhere. That covers hits, counts and paging alike.
   */
  private void search(Role role) {
    Disclosures words = subject.disclosures();
    String forbidden = words.forbiddenWord(role);
    for (Function<String, CrawlRequest> search : searches(role)) {
      String absent = words.absentWord();
      CrawlResponse nothing =
          subject.send(role, search.apply(absent)).substituting("WORD", absent).normalised();
      CrawlRequest request = search.apply(forbidden);
      CrawlResponse found =
          subject.send(role, request).substituting("WORD", forbidden).normalised();
      if (!found.equals(nothing)) {
        problems.add("LEAK: " + role + " finds by " + request.operation() + found.diff(nothing));
      }
    }
    for (Canary canary : List.of(Canary.SUBJECT_NAME, Canary.RETURN_CORRECTION)) {
      if (words.storedCanaries().contains(canary) && words.isRequired(canary, role)) {
        mustFind(role, canary);
      } else if (canary == Canary.SUBJECT_NAME && !words.isPermitted(canary, role)) {
        mustNotFindSubject(role);
      }
    }
  }

  /** Only the business unit gets a bundle, and even that has no drafts or other users' notes. */
  private void requestSubjectAccess(Role role) {
    String record = "case:" + subject.id("reference");
    String selection =
        "{\"names\": [\"zqcanary\"], \"records\": [{\"id\": \""
            + record
            + "\", \"include\": \"whole\"}]";
    String page = "/p/" + subject.id("partnership") + "/subject-access";
    String fields = "&names=zqcanary&" + CrawlEndpoint.encoded("include:" + record) + "=whole";
    CrawlUser user = subject.user(role);
    for (CrawlRequest request :
        List.of(
            post("previewBundle", "/subject-access/preview", selection + "}"),
            post("getBundle", "/subject-access/bundle", selection + "}"),
            post(
                "getRedactedBundle",
                "/subject-access/redacted-bundle",
                selection + ", \"redact\": [\"Sam Reed\"]}"),
            user.form(page, fields + "&step=choose"),
            user.form(page + "/bundle", fields + "&copy=full"))) {
      CrawlResponse response = subject.send(role, request);
      if (response.isSuccessful() != (role == Role.UNIT)) {
        problems.add("ERROR: " + role + " gets " + response.status() + " from " + request.path());
      }
    }
  }

  private void mustFind(Role role, Canary canary) {
    CrawlResponse found = subject.send(role, find(subject.disclosures().word(canary)));
    if (!found.contains(subject.id("reference"))) {
      problems.add("HIDDEN: " + role + " does not find " + canary + " by searching");
    }
  }

  private void mustNotFindSubject(Role role) {
    String name = subject.disclosures().word(Canary.SUBJECT_NAME);
    String facts = "{\"facts\": {\"child-name\": \"" + name + "\"}}";
    for (CrawlRequest request :
        List.of(find(name), post("findReferredBefore", "/referred-before", facts))) {
      if (subject.send(role, request).contains(subject.id("reference"))) {
        problems.add(
            "LEAK: " + role + " finds the case by its subject's name in " + request.operation());
      }
    }
  }

  private List<Function<String, CrawlRequest>> searches(Role role) {
    String pages = "/p/" + subject.id("partnership");
    CrawlUser user = subject.user(role);
    return List.of(
        this::find,
        word -> user.form(pages + "/cases", "&text=" + word),
        word ->
            post("searchForPerson", "/subject-access/search", "{\"names\": [\"" + word + "\"]}"),
        word -> get("listCases", subject.api() + "/cases?text=" + word),
        word -> get("listActions", subject.api() + "/actions?which=all&text=" + word));
  }

  private CrawlRequest find(String word) {
    return post("findCases", "/find", "{\"text\": \"" + word + "\"}");
  }

  private CrawlRequest post(String what, String path, String json) {
    return new CrawlRequest(what, "POST", subject.api() + path, "application/json", json, Map.of());
  }

  private static CrawlRequest get(String what, String url) {
    return new CrawlRequest(what, "GET", url, "", "", Map.of());
  }
}
