package org.candour.deploy.crawl;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.deploy.crawl.EarlierReads.Read;
import org.candour.deploy.launch.Polling;

/** Reads one case through every channel, in each of its roles. */
final class CanaryCrawl {
  static final String PACK_PDF = "PDF of a pack";

  private static final Pattern TITLE = Pattern.compile("(?s)<head>.*?<title>([^<]*)");
  private static final Pattern PUBLIC_LINK = Pattern.compile("href=\"(/public/[^\"#]+)");
  private static final Pattern NEXT_PAGE = Pattern.compile("href=\"([^\"]+)\" rel=\"next\"");
  private static final Pattern ENTRY_LINK = Pattern.compile("href=\"(/p/[^\"]+/history/\\d+)\"");

  /** Text that is held outside any case, and that a subject access request must still find. */
  private static final List<Canary> OUTSIDE_CASES =
      List.of(Canary.EXEMPT_ITEM, Canary.QUESTIONER, Canary.MATTER_TEXT);

  private final CanaryCase subject;
  private final CanaryRoutes urls;
  private final Set<String> answered;
  private final List<String> problems = Collections.synchronizedList(new ArrayList<>());
  private final Set<Role> havePosted = ConcurrentHashMap.newKeySet();
  private final Set<Read> answeredReads = ConcurrentHashMap.newKeySet();
  private final Set<String> answeredPosts = ConcurrentHashMap.newKeySet();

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

  /**
   * Crawls, and returns every difference from the table.
   *
   * @param chosen whether a role reads a route. It reads the others only to find a word it needs
   */
  List<String> run(
      Set<Role> roles, List<CrawlEndpoint> routes, BiPredicate<Role, CrawlEndpoint> chosen) {
    problems.addAll(subject.setupFailures());
    // One reader keeps only one core busy.
    ExecutorService readers = Executors.newFixedThreadPool(subject.isSandbox() ? 1 : 2);
    try {
      CompletableFuture.allOf(
              roles.stream()
                  .map(
                      role ->
                          CompletableFuture.runAsync(() -> readAs(role, routes, chosen), readers))
                  .toArray(CompletableFuture<?>[]::new))
          .join();
    } finally {
      readers.shutdown();
    }
    checkNothingIsLeftOut();
    problems.addAll(subject.disclosures().differences(roles));
    return problems.stream().distinct().toList();
  }

  private void readAs(
      Role role, List<CrawlEndpoint> routes, BiPredicate<Role, CrawlEndpoint> chosen) {
    if (role == Role.VISITOR) {
      readPublicPage();
      return;
    }
    readByPosting(role);
    routes.stream().filter(route -> chosen.test(role, route)).forEach(route -> read(role, route));
    for (CrawlEndpoint route : routes) {
      if (!chosen.test(role, route) && !subject.disclosures().hasAllItNeeds(role)) {
        read(role, route);
      }
    }
  }

  /** Returns the routes that answered each role during the crawl. */
  Set<Read> answeredReads() {
    return answeredReads;
  }

  /**
   * Requests the routes that only read, although they are not GETs, unless the role has done so.
   */
  void readByPosting(Role role) {
    if (!havePosted.add(role)) {
      return;
    }
    subject.ids("pack").forEach(pack -> requestPdf(role, pack));
    search(role);
    requestSubjectAccess(role);
    requestBoardPaper(role);
    requestEvidence(role);
    subject.ids("chronology import").forEach(url -> previewImport(role, url));
  }

  /** Returns the method and path of each request other than a GET that has been answered. */
  Set<String> answeredPosts() {
    return answeredPosts;
  }

  /** Requests each route that has not answered yet, in one role after another until it does. */
  void findReaders(List<CrawlEndpoint> routes) {
    for (Role role : subject.roles()) {
      for (CrawlEndpoint route : routes) {
        if (role != Role.VISITOR && !answered.contains(route.what())) {
          readUntilAnswered(role, route);
        }
      }
    }
  }

  private void readUntilAnswered(Role role, CrawlEndpoint route) {
    for (String url : urlsOf(route)) {
      if (read(role, route, url)) {
        return;
      }
    }
  }

  private CrawlResponse send(Role role, CrawlRequest request) {
    CrawlResponse response = subject.send(role, request);
    if (response.isSuccessful() && !request.method().equals("GET")) {
      answeredPosts.add(request.method() + " " + request.path().replaceFirst("[?].*", ""));
    }
    return response;
  }

  private void read(Role role, CrawlEndpoint route) {
    for (String url : urlsOf(route)) {
      if (read(role, route, url)) {
        answeredReads.add(new Read(role, route.what()));
      }
    }
  }

  private boolean read(Role role, CrawlEndpoint route, String url) {
    CrawlResponse response = send(role, CrawlRequest.get(route.what(), url));
    if (response.isSuccessful()) {
      answered.add(route.what());
      checkTitle(url, response);
      if (route.template().endsWith("{reference}/history")) {
        readEntries(role, response);
        NEXT_PAGE
            .matcher(response.body())
            .results()
            .findFirst()
            .ifPresent(next -> readNextPage(role, route, next.group(1)));
      }
    } else if (response.status() >= 500 || response.status() == 429) {
      problems.add("ERROR: " + role + " gets " + response.status() + " from " + url);
    }
    return response.isSuccessful();
  }

  private void readNextPage(Role role, CrawlEndpoint route, String url) {
    if (!read(role, route, url)) {
      problems.add("ERROR: " + role + " cannot open " + url);
    }
  }

  /** Opens every entry that a History lists for this role. */
  private void readEntries(Role role, CrawlResponse history) {
    List<String> links =
        ENTRY_LINK.matcher(history.body()).results().map(link -> link.group(1)).distinct().toList();
    if (role == Role.UNIT && history.status() == 200 && links.isEmpty()) {
      problems.add("ERROR: the crawl finds no link to an entry in a History");
    }
    for (String url : links) {
      CrawlResponse entry = send(role, CrawlRequest.get(CanaryRoutes.ENTRY_PAGE, url));
      checkTitle(url, entry);
      if (entry.status() != 200) {
        problems.add("ERROR: " + role + " gets " + entry.status() + " from " + url);
      }
    }
  }

  private List<String> urlsOf(CrawlEndpoint route) {
    try {
      return urls.urls(route);
    } catch (IllegalStateException unknownParameter) {
      problems.add("CANNOT BE FILLED: " + unknownParameter.getMessage());
      return List.of();
    }
  }

  /** Titles end up in browser histories and bookmarks. */
  private void checkTitle(String url, CrawlResponse page) {
    TITLE
        .matcher(page.body())
        .results()
        .flatMap(title -> subject.disclosures().canariesIn(title.group(1)).stream())
        .forEach(canary -> problems.add("LEAK: " + canary + " is in the title of " + url));
  }

  /** Follows every link from the public page, which may be turned off, and reads its feed. */
  private void readPublicPage() {
    String page = "/public/" + subject.id("partnership");
    Set<String> visited = new HashSet<>();
    visit(page, visited);
    visit(page + "/feed", visited);
  }

  private void visit(String url, Set<String> visited) {
    if (!visited.add(url)) {
      return;
    }
    CrawlResponse response = send(Role.VISITOR, CrawlRequest.get("GET " + url, url));
    if (response.contains(subject.id("reference"))) {
      problems.add("LEAK: the case's reference is on " + url);
    }
    if (!response.isSuccessful() && (response.status() != 404 || url.contains("/releases/"))) {
      problems.add("ERROR: a visitor gets " + response.status() + " from " + url);
    }
    PUBLIC_LINK
        .matcher(response.body())
        .results()
        .forEach(link -> visit(link.group(1).replace("&amp;", "&"), visited));
  }

  /** A preview compares the file with the agency's draft, which it must not reveal to others. */
  private void previewImport(Role role, String url) {
    String json = "{\"file\": \"" + chronology("A visit") + "\"}";
    CrawlResponse preview = send(role, CrawlRequest.json("importChronology", url, json));
    if (preview.status() >= 500 || (preview.isSuccessful() && role != Role.DRAFTER)) {
      problems.add("ERROR: " + role + " gets " + preview.status() + " from " + url);
    }
  }

  /** A CSV file with one event, in Base64. */
  static String chronology(String event) {
    String csv = "Date,Event\n" + CanaryCase.day(-8) + "," + event + "\n";
    return Base64.getEncoder().encodeToString(csv.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * The export and a subject access request must have all that the business unit can read, except
   * that an export must not have its log.
   */
  private void checkNothingIsLeftOut() {
    Disclosures words = subject.disclosures();
    Set<Canary> notExported =
        EnumSet.of(Canary.LOG_ENTRY, Canary.CHASE_CALL, Canary.LOG_TO_DO, Canary.LOG_EMAIL);
    notExported.addAll(CanaryProtections.NOT_EXPORTED);
    checkIncludes("exportCase", "getJournal", notExported);
    notExported.stream()
        .filter(canary -> words.hasRead(Role.UNIT, canary, "exportCase"))
        .forEach(canary -> problems.add("LEAK: exportCase has " + canary));
    checkIncludes("getBundle", "getJournal", CanaryProtections.CANARIES);
    checkIncludes("getBundle", "downloadCaseFile", CanaryProtections.CANARIES);
    for (Canary canary : OUTSIDE_CASES) {
      if (words.storedCanaries().contains(canary)) {
        String found = send(Role.UNIT, searchForPerson(words.word(canary))).body();
        if (!found.contains("\"meeting:") && !found.contains("\"case:")) {
          problems.add("HIDDEN: a subject access request does not find " + canary);
        }
      }
    }
  }

  private void checkIncludes(String route, String source, Set<Canary> except) {
    subject
        .disclosures()
        .onlyFrom(Role.UNIT, source, route, except)
        .forEach(canary -> problems.add("HIDDEN: " + route + " leaves out " + canary));
  }

  /** Each reader of a pack gets a PDF of the parts that they may read, built on request. */
  private void requestPdf(Role role, String pack) {
    CrawlRequest request =
        new CrawlRequest("request for a PDF", "POST", pack + "/pdf", "", "", Map.of());
    if (send(role, request).isSuccessful()) {
      CrawlRequest download = CrawlRequest.get(PACK_PDF, pack + "/pdf");
      Polling.until(role + " has " + pack, () -> send(role, download).isSuccessful());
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
          send(role, search.apply(absent)).substituting("WORD", absent).normalised();
      CrawlRequest request = search.apply(forbidden);
      CrawlResponse found = send(role, request).substituting("WORD", forbidden).normalised();
      if (!found.equals(nothing)) {
        problems.add("LEAK: " + role + " finds by " + request.operation() + found.diff(nothing));
      }
    }
    for (Canary canary : List.of(Canary.SUBJECT_NAME, Canary.RETURN_CORRECTION)) {
      if (words.storedCanaries().contains(canary) && words.isRequired(canary, role)) {
        mustFind(role, canary, words.word(canary));
      } else if (canary == Canary.SUBJECT_NAME
          && words.storedCanaries().contains(canary)
          && !words.isPermitted(canary, role)) {
        mustNotFindSubject(role);
      }
    }
    if (role == Role.UNIT && words.storedCanaries().contains(Canary.SUBJECT_NAME)) {
      send(role, referredBefore(words.word(Canary.SUBJECT_NAME)));
      searchHelp(role, words.word(Canary.SUBJECT_NAME));
    }
    if (role == Role.RESPONDENT && words.storedCanaries().contains(Canary.RETURN_FILE)) {
      mustFind(role, Canary.RETURN_FILE, words.wordInFile(Canary.RETURN_FILE));
    }
  }

  /** Someone may type a name into Help's search. It must stay out of the title and the log. */
  private void searchHelp(Role role, String name) {
    String url = "/help?q=" + name;
    CrawlResponse results = send(role, CrawlRequest.get("GET /help", url));
    checkTitle(url, results);
    if (!results.contains(name)) {
      problems.add("ERROR: Help does not search for what " + role + " types");
    }
  }

  private void requestBoardPaper(Role role) {
    send(role, post("getBoardPaperWithChairText", "/overview/paper", "{}"));
    send(
        role,
        subject
            .user(role)
            .form("/p/" + subject.id("partnership") + "/overview/paper/download", "&format=word"));
  }

  /** The evidence leaves the partnership, so even those who may have it get no name in it. */
  private void requestEvidence(Role role) {
    String page = "/p/" + subject.id("partnership") + "/learning/evidence/download";
    String period =
        "&from-day=1&from-month=1&from-year=2020&to-day=1&to-month=1&to-year=2099&about=BOTH";
    for (CrawlRequest request :
        List.of(
            post("downloadEvidence", "/learning/evidence/download", "{}"),
            subject.user(role).form(page, period))) {
      CrawlResponse response = send(role, request);
      if (response.status() >= 500 || (role == Role.UNIT && !response.isSuccessful())) {
        problems.add("ERROR: " + role + " gets " + response.status() + " from " + request.path());
      }
      if (subject.disclosures().canariesIn(response.body()).contains(Canary.SUBJECT_NAME)) {
        problems.add("LEAK: the subject's name is in " + request.path() + " for " + role);
      }
    }
  }

  /** Only the business unit gets a bundle, and even that has no drafts or other users' notes. */
  private void requestSubjectAccess(Role role) {
    String record = "case:" + subject.id("reference");
    String selection =
        Stream.concat(subject.ids("reference").stream(), subject.ids("matter").stream())
            .map(reference -> "{\"id\": \"case:" + reference + "\", \"include\": \"whole\"}")
            .collect(Collectors.joining(", ", "{\"names\": [\"zqcanary\"], \"records\": [", "]"));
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
      CrawlResponse response = send(role, request);
      if (response.isSuccessful() != (role == Role.UNIT)) {
        problems.add("ERROR: " + role + " gets " + response.status() + " from " + request.path());
      }
    }
  }

  private void mustFind(Role role, Canary canary, String word) {
    CrawlResponse found = send(role, find(word));
    if (!found.contains(subject.id("reference"))) {
      problems.add("HIDDEN: " + role + " does not find " + canary + " by searching");
    }
  }

  private void mustNotFindSubject(Role role) {
    String name = subject.disclosures().word(Canary.SUBJECT_NAME);
    for (CrawlRequest request : List.of(find(name), referredBefore(name))) {
      if (send(role, request).contains(subject.id("reference"))) {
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
        this::searchForPerson,
        word -> CrawlRequest.get("listLearning", subject.api() + "/learning?text=" + word),
        word -> CrawlRequest.get("listCases", subject.api() + "/cases?text=" + word),
        word -> CrawlRequest.get("listActions", subject.api() + "/actions?which=all&text=" + word));
  }

  private CrawlRequest searchForPerson(String name) {
    return post("searchForPerson", "/subject-access/search", "{\"names\": [\"" + name + "\"]}");
  }

  private CrawlRequest referredBefore(String name) {
    String fact = subject.ids("name fact").stream().findFirst().orElse("child-name");
    String facts = "{\"facts\": {\"" + fact + "\": \"" + name + "\"}}";
    return post("findEarlierReferrals", "/referred-before", facts);
  }

  private CrawlRequest find(String word) {
    return post("searchCases", "/find", "{\"text\": \"" + word + "\"}");
  }

  private CrawlRequest post(String what, String path, String json) {
    return CrawlRequest.json(what, subject.api() + path, json);
  }
}
