package org.candour.deploy.crawl;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.web.common.form.FormBaseline;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormDrafts;

/**
 * Requests every route with a partnership's own records. That proves that the crawl's requests are
 * valid apart from the tenant they name. A route that cannot be filled is a finding, and so is one
 * that answers in no partnership: a single partnership may lack what a route is about, such as a
 * duty that is owed in every case.
 */
final class OwnTenantCrawl {
  private static final Set<Integer> OF_INTERFACE = Set.of(200, 201, 202, 403, 409, 422);
  private static final Set<Integer> OF_PAGES = Set.of(200, 303, 409, 422);

  /** By the end of the route that submits a report, the URLs that save its sections. */
  private static final Map<String, String> SECTION_EDITORS =
      Map.of(
          "/{review}/report", ".*/reviews/[^/]+/report/sections/.*",
          "/audit/report", ".*/audit/report/sections/.*",
          "/scrutiny/audits/{reference}/report", ".*/scrutiny/.*/report/sections/.*",
          "/reports/{register}/{period}", ".*/reports/.*/sections/.*");

  /**
   * Records of one partnership and the users who request them.
   *
   * @param people tried in order, until the route answers one of them
   * @param hidden what no response may contain
   */
  record Tenant(TenantTestData records, List<CrawlUser> people, Set<String> hidden) {
    Tenant with(TenantTestData others) {
      return new Tenant(others, people, hidden);
    }
  }

  private final List<CrawlEndpoint> operations;
  private final PageRouteMatcher routes;
  private final CrawlFindings findings;
  private final Map<String, String> keys;

  /** By route, the first refusal. Later users may have no right to the route at all. */
  private final Map<String, String> notFound = new TreeMap<>();

  /** By route, the first partnership in which it answered. */
  private final Map<String, String> found = new TreeMap<>();

  /** By route, the query parameters that pages use in their links to it. */
  private final Map<String, Set<String>> linked = new TreeMap<>();

  private final List<ScrapedForm> homeForms = new ArrayList<>();
  private final List<ScrapedForm> otherForms = new ArrayList<>();

  /**
   * For one home partnership.
   *
   * @param keys an idempotency key for each route, the same in every partnership
   */
  OwnTenantCrawl(
      List<CrawlEndpoint> operations,
      PageRouteMatcher routes,
      CrawlFindings findings,
      Map<String, String> keys) {
    this.operations = operations;
    this.routes = routes;
    this.findings = findings;
    this.keys = keys;
  }

  /**
   * Requests the chosen routes, and returns every route with the forms that their pages show.
   *
   * @param home the records that the returned forms are about; changed only as a last resort
   * @param forApi more records of that partnership, which API operations may change
   * @param forPages the same for forms
   * @param fallbacks other partnerships, for the routes that the home partnership has no use for
   */
  List<CrawlEndpoint> fill(
      Tenant home,
      TenantTestData forApi,
      TenantTestData forPages,
      List<Tenant> fallbacks,
      Predicate<CrawlEndpoint> requested) {
    List<CrawlEndpoint> filled = new ArrayList<>();
    for (CrawlEndpoint asked : discover(home, fallbacks)) {
      if (!requested.test(asked)) {
        filled.add(asked);
        continue;
      }
      try {
        ask(
            home.with(isPage(asked) ? forPages : forApi.withCurrentEtags(asked.what()::contains)),
            asked);
        fallbacks.forEach(fallback -> ask(fallback, asked));
        ask(home, asked); // a form may name a part of the very record that it was shown for
        filled.add(asked);
      } catch (CrawlValues.MissingValueException none) {
        findings.addUnfilled(none, home.people().get(0), asked);
      }
    }
    return filled;
  }

  /** Returns the routes with the forms that their pages show, and changes nothing. */
  private List<CrawlEndpoint> discover(Tenant home, List<Tenant> fallbacks) {
    readPages(home);
    readReplyForm(home);
    fallbacks.forEach(this::readMissingForms);
    List<CrawlEndpoint> filled = new ArrayList<>();
    for (CrawlEndpoint route : everything()) {
      try {
        filled.add(posted(route));
      } catch (CrawlValues.MissingValueException none) {
        findings.addUnfilled(none, home.people().get(0), route);
      }
    }
    return filled;
  }

  /**
   * A chronology exists only if a policy asks agencies for one, and none in the crawl does. Its
   * endpoints are therefore called only with foreign data, using the form of the return it belongs
   * to.
   */
  private static boolean isChronology(String what) {
    return what.contains("/chronology");
  }

  private static boolean isReturn(CrawlEndpoint asked) {
    return asked.template().contains("/return");
  }

  private List<CrawlEndpoint> everything() {
    List<CrawlEndpoint> all = new ArrayList<>(operations);
    routes.all().forEach(route -> all.add(withLinks(route)));
    // request the minutes as submitted, before anything changes them or their meeting
    all.sort(Comparator.comparing(asked -> !isOfSentMinutes(asked)));
    // once the first user has joined a partnership, the operator can no longer renew its link
    all.sort(Comparator.comparing(asked -> asked.template().matches("(/api)?/join.*")));
    // these replace the draft with one that has every example, which later forms would then run
    all.sort(
        Comparator.comparing(
            asked -> asked.what().matches("POST .*/policy/draft(/another-review)?")));
    // closing a case leaves nothing to request, so it comes last
    all.sort(
        Comparator.comparing(
            asked -> asked.what().matches("recordOnCase (set-aside(-review)?|pass-to-area)")));
    return all;
  }

  private static boolean isOfSentMinutes(CrawlEndpoint asked) {
    return asked.what().equals("recordOnMinutes write-minutes")
        || asked.template().endsWith("/minutes/versions/{version}/erase");
  }

  private CrawlEndpoint withLinks(CrawlEndpoint route) {
    Set<String> names = new TreeSet<>(route.query());
    names.addAll(linked.getOrDefault(route.what(), Set.of()));
    return route.taking(List.copyOf(names), route.sends());
  }

  private void ask(Tenant tenant, CrawlEndpoint asked) {
    boolean signsInOrOut = asked.open() && !asked.method().equals("GET");
    if (!signsInOrOut && !found.containsKey(asked.what())) {
      if (asked.method().equals("GET")
          && asked.template().endsWith("/{meeting}/packs/{number}/pdf")) {
        tenant.records().makePackPdf();
      }
      String key = keys.computeIfAbsent(asked.what(), route -> UUID.randomUUID().toString());
      send(tenant, asked, asked.with(tenant.records().values().with("Idempotency-Key", key)));
    }
  }

  /** The response to the first user for whom the route exists. */
  private Optional<CrawlResponse> send(Tenant tenant, CrawlEndpoint asked, CrawlRequest ask) {
    for (CrawlUser user : tenant.people()) {
      // a public route holds nothing of a partnership, and need not exist in the demo
      CrawlResponse answer = findings.send(user, ask, asked.open() ? Set.of() : tenant.hidden());
      if (asked.open() || (isPage(asked) ? OF_PAGES : OF_INTERFACE).contains(answer.status())) {
        found.putIfAbsent(asked.what(), tenant.records().partnership());
        return Optional.of(answer);
      }
      notFound.putIfAbsent(asked.what(), ask + "\n  " + answer);
    }
    return Optional.empty();
  }

  /** Reads every page, and again those to which other pages link with more parameters. */
  private void readPages(Tenant home) {
    Set<CrawlEndpoint> seen = new HashSet<>();
    List<CrawlEndpoint> next = pages();
    while (!next.isEmpty()) {
      next.forEach(page -> homeForms.addAll(forms(home, page)));
      seen.addAll(next);
      next = pages().stream().filter(page -> !seen.contains(page)).toList();
    }
  }

  /** A meeting's page offers a reply to its invitation only until attendance is taken. */
  private void readReplyForm(Tenant home) {
    Tenant later = home.with(home.records().atLaterMeeting());
    pages().stream()
        .filter(page -> page.template().equals("/p/{partnership}/meetings/{body}/{meeting}"))
        .flatMap(page -> forms(later, page).stream())
        .filter(form -> form.action().endsWith("/coming"))
        .forEach(homeForms::add);
  }

  /** Looks for each form that is still missing on the pages at and above the URL it posts to. */
  private void readMissingForms(Tenant fallback) {
    for (CrawlUser user : fallback.people()) {
      Tenant alone = new Tenant(fallback.records(), List.of(user), fallback.hidden());
      List<String> missing =
          routes.all().stream()
              .filter(route -> takesForm(route) && form(route).isEmpty())
              .map(CrawlEndpoint::template)
              .toList();
      pages().stream()
          .filter(page -> missing.stream().anyMatch(post -> mayShowForm(page.template(), post)))
          .forEach(page -> otherForms.addAll(forms(alone, page)));
    }
  }

  /** An audit is begun from the page that covers all of a scrutineer's partnerships. */
  private static boolean mayShowForm(String page, String post) {
    return post.startsWith(page) || (page.equals("/scrutiny/audits") && post.endsWith(page));
  }

  private List<CrawlEndpoint> pages() {
    return routes.all().stream()
        .filter(r -> r.method().equals("GET"))
        .map(this::withLinks)
        .toList();
  }

  private List<ScrapedForm> forms(Tenant tenant, CrawlEndpoint page) {
    try {
      CrawlValues own = tenant.records().values();
      CrawlRequest ask = page.with(own);
      String shown = send(tenant, page, ask).map(CrawlResponse::body).orElse("");
      String address = ask.path().replaceFirst("[?].*", "");
      ScrapedForm.queryParameters(shown, address).forEach(this::link);
      return ScrapedForm.on(shown, address, own);
    } catch (CrawlValues.MissingValueException none) {
      findings.addUnfilled(none, tenant.people().get(0), page);
      return List.of();
    }
  }

  private void link(String path, Set<String> names) {
    routes
        .of("GET", path)
        .ifPresent(r -> linked.computeIfAbsent(r.what(), w -> new TreeSet<>()).addAll(names));
  }

  private static boolean takesForm(CrawlEndpoint asked) {
    return isPage(asked) && !asked.method().equals("GET") && !asked.open();
  }

  private Optional<ScrapedForm> form(CrawlEndpoint asked) {
    if (asked.template().endsWith("/subject-access/bundle")) {
      return homeForm("/subject-access").map(OwnTenantCrawl::lastStepOf);
    }
    for (Map.Entry<String, String> report : SECTION_EDITORS.entrySet()) {
      if (asked.template().endsWith(report.getKey())) {
        return Stream.concat(homeForms.stream(), otherForms.stream())
            .filter(form -> form.action().matches(report.getValue()))
            .findFirst()
            .map(OwnTenantCrawl::submissionOf);
      }
    }
    Optional<ScrapedForm> borrowed = borrowedForm(asked.template());
    if (borrowed.isPresent()) {
      return borrowed;
    }
    if (asked.template().endsWith("/draft/questions")) {
      return homeForm("/draft/merge").map(OwnTenantCrawl::questionsAfter);
    }
    return Stream.of(homeForms, otherForms)
        .flatMap(
            forms ->
                forms.stream()
                    .filter(form -> isFor(asked, form))
                    .sorted(Comparator.comparing(ScrapedForm::relevance).reversed()))
        .findFirst();
  }

  /** These routes take the fields of another form, because the data set shows none of their own. */
  private Optional<ScrapedForm> borrowedForm(String route) {
    if (route.equals("/kept/draft")) {
      return homeForms.stream()
          .filter(form -> form.action().endsWith("/log") && form.has(FormFlow.DRAFT_FIELD))
          .findFirst()
          .map(OwnTenantCrawl::savedAsDraft);
    }
    if (route.endsWith("/reviews/open/{type}")) {
      return redirected("(/p/.*/reviews/open/[^/]+)/.*", "$1");
    }
    if (route.endsWith("/refer/{type}/{draft}/upload")) {
      return redirected("(/p/[^/]+/refer/.*)/you$", "$1/upload")
          .map(form -> new ScrapedForm(form.action(), form.fields(), form.from(), true));
    }
    if (route.endsWith("/refer/{type}/{draft}/add")) {
      return redirected("(/p/[^/]+/refer/.*)/you$", "$1/add");
    }
    if (route.endsWith("/{reference}/pause/end")) {
      return redirected("/pause$", "/pause/end").map(OwnTenantCrawl::editingNothing);
    }
    if (route.startsWith("/p/") && route.endsWith("/{review}/report/comments")) {
      return redirected("(/reviews/[^/]+)/agencies$", "$1/report/comments");
    }
    if (route.equals("/scrutiny/joint/{joint}")) {
      return redirected("(/scrutiny/joint/[^/]+)/conclusions$", "$1");
    }
    if (route.endsWith("/policy/draft/checks")) {
      return redirected("/draft/merge$", "/draft/checks");
    }
    if (route.endsWith("/access/conflict-ended")) {
      return redirected("/access/conflict$", "/access/conflict-ended");
    }
    if (route.endsWith("/access/specialist")) {
      return redirected("/access/conflict$", "/access/specialist");
    }
    if (route.endsWith("/{reference}/targets")) {
      return redirected("/access/conflict$", "/targets");
    }
    if (route.endsWith("/protections/keep") || route.endsWith("/protections/allow")) {
      return redirected("/lift$", route.substring(route.lastIndexOf('/')));
    }
    if (route.endsWith("/{meeting}/order")) {
      return redirected("(/meetings/[^/]+/[^/]+)/move$", "$1/order")
          .map(OwnTenantCrawl::movingItemDown);
    }
    if (route.endsWith("/lost-work")) {
      return redirected("/history/removal$", "/lost-work");
    }
    if (route.equals("/p/{partnership}/overview/paper")) {
      return redirected("/paper/download$", "/paper");
    }
    if (route.equals("/p/{partnership}/history")) {
      return redirected("/history/removal$", "/history");
    }
    if (route.endsWith("/{agency}/upload/check")) {
      return redirected("(/returns/[^/]+/[^/]+/[^/]+)/change$", "$1/upload/check");
    }
    if (route.endsWith("/participants/import")) {
      return homeForm("/people/import");
    }
    if (route.equals("/invitations") || route.equals("/report-text")) {
      return redirected("^.*/cases/[^/]+/log$", route);
    }
    if (route.endsWith("/proposals/{place}")) {
      return redirected("(/returns/[^/]+/[^/]+/[^/]+)/change$", "$1/proposals/1");
    }
    if (route.startsWith("/p/") && route.endsWith("/{review}/packs")) {
      return redirected("(/reviews/[^/]+)/agencies$", "$1/packs");
    }
    if (route.startsWith("/p/") && route.endsWith("/{meeting}/attendance")) {
      return redirected("(/meetings/[^/]+/[^/]+)/items/[^/]+$", "$1/attendance");
    }
    return Optional.empty();
  }

  private Optional<ScrapedForm> homeForm(String ending) {
    return homeForms.stream().filter(form -> form.action().endsWith(ending)).findFirst();
  }

  private Optional<ScrapedForm> redirected(String action, String replacement) {
    Pattern pattern = Pattern.compile(action);
    return Stream.concat(homeForms.stream(), otherForms.stream())
        .filter(form -> pattern.matcher(form.action()).find())
        .findFirst()
        .map(
            form ->
                new ScrapedForm(
                    pattern.matcher(form.action()).replaceFirst(replacement),
                    form.fields(),
                    form.from(),
                    false));
  }

  /** The button that saves a draft sends its form to a URL of its own. */
  private static ScrapedForm savedAsDraft(ScrapedForm longForm) {
    List<Map.Entry<String, String>> fields = new ArrayList<>(longForm.fields());
    fields.removeIf(field -> field.getKey().equals(FormDrafts.SAVE_BUTTON));
    fields.add(Map.entry(FormDrafts.SAVE_BUTTON, "yes"));
    return new ScrapedForm("/kept/draft", fields, longForm.from(), false);
  }

  /** A route that edits no stored values refuses a form that says which values it showed. */
  private static ScrapedForm editingNothing(ScrapedForm editor) {
    List<Map.Entry<String, String>> fields = new ArrayList<>(editor.fields());
    fields.removeIf(field -> field.getKey().equals(FormBaseline.FIELD));
    return new ScrapedForm(editor.action(), fields, editor.from(), false);
  }

  /** The buttons that order an agenda name the item, and stand outside their form. */
  private static ScrapedForm movingItemDown(ScrapedForm ofMeeting) {
    List<Map.Entry<String, String>> fields = new ArrayList<>(ofMeeting.fields());
    fields.removeIf(field -> !field.getKey().equals("csrf"));
    fields.add(Map.entry("down", ofMeeting.from().of("", "item")));
    return new ScrapedForm(ofMeeting.action(), fields, ofMeeting.from(), false);
  }

  /** The form that downloads a bundle is shown only after three others have been sent. */
  private static ScrapedForm lastStepOf(ScrapedForm search) {
    List<Map.Entry<String, String>> fields = new ArrayList<>(search.fields());
    fields.removeIf(field -> field.getKey().startsWith("born"));
    fields.add(Map.entry("include:" + search.from().of("", "id"), "whole"));
    fields.add(Map.entry("copy", "full"));
    return new ScrapedForm(search.action() + "/bundle", fields, search.from(), false);
  }

  /** The form that submits a report is shown only once the case is decided. */
  private static ScrapedForm submissionOf(ScrapedForm section) {
    List<Map.Entry<String, String>> fields = new ArrayList<>(section.fields());
    fields.removeIf(field -> field.getKey().equals("do"));
    fields.add(Map.entry("do", "submit"));
    return new ScrapedForm(
        section.action().replaceFirst("/sections/.*", ""), fields, section.from(), false);
  }

  /** The form with questions is shown only after a change that raises some. */
  private static ScrapedForm questionsAfter(ScrapedForm change) {
    List<Map.Entry<String, String>> fields = new ArrayList<>(change.fields());
    change.fields().stream()
        .filter(field -> field.getKey().equals("revision"))
        .forEach(token -> fields.add(Map.entry("saved", token.getValue().replaceFirst(".*-", ""))));
    return new ScrapedForm(
        change.action().replaceFirst("merge$", "questions"), fields, change.from(), false);
  }

  /** Pairs a POST route with the page form that submits to it. */
  private CrawlEndpoint posted(CrawlEndpoint asked) {
    if (!takesForm(asked)) {
      return asked;
    }
    Optional<ScrapedForm> form = form(asked);
    if (form.isEmpty()) {
      throw new CrawlValues.MissingValueException(asked.what(), "its form, which no page shows");
    }
    return asked.taking(asked.query(), form.get());
  }

  private boolean isFor(CrawlEndpoint asked, ScrapedForm form) {
    Optional<CrawlEndpoint> route = routes.of("POST", form.action());
    return isChronology(asked.what())
        ? route.filter(OwnTenantCrawl::isReturn).isPresent()
        : route.equals(Optional.of(asked));
  }

  /** Whether a route first answered in this partnership. */
  boolean isFoundIn(String partnership, CrawlEndpoint route) {
    return partnership.equals(found.get(route.what()));
  }

  /** Returns the endpoints that were found in no partnership, with their responses. */
  Map<String, String> foundNowhere() {
    Map<String, String> nowhere = new TreeMap<>(notFound);
    nowhere.keySet().removeAll(found.keySet());
    nowhere.keySet().removeIf(OwnTenantCrawl::isChronology);
    return nowhere;
  }

  private static boolean isPage(CrawlEndpoint asked) {
    return !asked.template().startsWith("/api/");
  }
}
