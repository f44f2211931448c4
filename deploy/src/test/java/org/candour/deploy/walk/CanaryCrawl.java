package org.candour.deploy.walk;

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
  List<String> run(Function<Role, List<Asked>> routes) {
    for (Role role : subject.roles()) {
      subject.ids("pack").forEach(pack -> requestPdf(role, pack));
      routes.apply(role).forEach(route -> read(role, route));
      search(role);
      requestSubjectAccess(role);
    }
    problems.addAll(subject.disclosures().differences(subject.roles()));
    return problems;
  }

  private void read(Role role, Asked route) {
    for (String url : urls.urls(route)) {
      Answer response = subject.send(role, get(route.what(), url));
      if (response.good()) {
        answered.add(route.what());
      } else if (response.status() >= 500 || response.status() == 429) {
        problems.add("ERROR: " + role + " gets " + response.status() + " from " + url);
      }
    }
  }

  /** Each reader of a pack gets a PDF of the parts that they may read, built on request. */
  private void requestPdf(Role role, String pack) {
    Ask request = new Ask("request for a PDF", "POST", pack + "/pdf", "", "", Map.of());
    if (subject.send(role, request).good()) {
      Ask download = get("PDF of a pack", pack + "/pdf");
      Polling.until(role + " has " + pack, () -> subject.send(role, download).good());
    }
  }

  /**
   * A search for text that the role must not read has to be answered exactly like a search for a
   * word that is stored nowhere. That covers hits, counts and paging alike.
   */
  private void search(Role role) {
    Disclosures words = subject.disclosures();
    String forbidden = words.forbiddenWord(role);
    for (Function<String, Ask> search : searches(role)) {
      String absent = words.absentWord();
      Answer nothing = subject.send(role, search.apply(absent)).saying("WORD", absent).timeless();
      Ask request = search.apply(forbidden);
      Answer found = subject.send(role, request).saying("WORD", forbidden).timeless();
      if (!found.equals(nothing)) {
        problems.add("LEAK: " + role + " finds by " + request.what() + found.against(nothing));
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
    String fields = "&names=zqcanary&" + Asked.encoded("include:" + record) + "=whole";
    Somebody user = subject.user(role);
    for (Ask request :
        List.of(
            post("previewBundle", "/subject-access/preview", selection + "}"),
            post("getBundle", "/subject-access/bundle", selection + "}"),
            post(
                "getRedactedBundle",
                "/subject-access/redacted-bundle",
                selection + ", \"redact\": [\"Sam Reed\"]}"),
            user.form(page, fields + "&step=choose"),
            user.form(page + "/bundle", fields + "&copy=full"))) {
      Answer response = subject.send(role, request);
      if (response.good() != (role == Role.UNIT)) {
        problems.add("ERROR: " + role + " gets " + response.status() + " from " + request.path());
      }
    }
  }

  private void mustFind(Role role, Canary canary) {
    Answer found = subject.send(role, find(subject.disclosures().word(canary)));
    if (!found.tells(subject.id("reference"))) {
      problems.add("HIDDEN: " + role + " does not find " + canary + " by searching");
    }
  }

  private void mustNotFindSubject(Role role) {
    String name = subject.disclosures().word(Canary.SUBJECT_NAME);
    String facts = "{\"facts\": {\"child-name\": \"" + name + "\"}}";
    for (Ask request : List.of(find(name), post("findReferredBefore", "/referred-before", facts))) {
      if (subject.send(role, request).tells(subject.id("reference"))) {
        problems.add(
            "LEAK: " + role + " finds the case by its subject's name in " + request.what());
      }
    }
  }

  private List<Function<String, Ask>> searches(Role role) {
    String pages = "/p/" + subject.id("partnership");
    Somebody user = subject.user(role);
    return List.of(
        this::find,
        word -> user.form(pages + "/cases", "&text=" + word),
        word ->
            post("searchForPerson", "/subject-access/search", "{\"names\": [\"" + word + "\"]}"),
        word -> get("listCases", subject.api() + "/cases?text=" + word),
        word -> get("listActions", subject.api() + "/actions?which=all&text=" + word));
  }

  private Ask find(String word) {
    return post("findCases", "/find", "{\"text\": \"" + word + "\"}");
  }

  private Ask post(String what, String path, String json) {
    return new Ask(what, "POST", subject.api() + path, "application/json", json, Map.of());
  }

  private static Ask get(String what, String url) {
    return new Ask(what, "GET", url, "", "", Map.of());
  }
}
