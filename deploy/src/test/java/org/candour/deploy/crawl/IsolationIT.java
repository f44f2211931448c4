package org.candour.deploy.crawl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.security.SecurityLogEntry;
import org.candour.deploy.crawl.OwnTenantCrawl.Tenant;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.launch.TestScope;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormDrafts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Verifies tenant isolation by calling every OpenAPI operation and page route with another
 * partnership's data, as every kind of user. Endpoints are discovered from the running service and
 * the controller classes, so new ones are crawled automatically, and one that cannot be filled
 * fails the test.
 *
 * <p>A wrongly filled URL would be refused, and so would look isolated. The test therefore also
 * requests each route with the partnership's own records, and fails if the route answers no one.
 * {@code deploy/test} checks only the reads in this way.
 *
 * <p>{@code deploy/test} asks for MK Together's records, as Dudley's business unit and as a
 * visitor. {@code deploy/test whole} crawls the other way, with more roles. It also puts foreign
 * values in requests to the user's own partnership, which is Dudley for routes that MK Together has
 * no use for.
 *
 * <p>{@code deploy/test} starts one demo. The page and API tests use it first, then the canary
 * test, and last this crawl, which changes its policies and people. That demo sends its email and
 * webhooks to servers that the tests start on loopback.
 */
@Tag("sampled")
@Tag("isolation")
@DisplayName("Of another partnership")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IsolationIT {
  /** Selects which other cases are also requested. */
  private static final long SEED = 20_260_114;

  /** How much is crawled, set by {@code -Dcandour.walk}. Every depth requests every route. */
  private enum Depth {
    /** {@code deploy/test}: Dudley's business unit and a visitor ask for MK Together's records. */
    ONCE,
    /**
     * {@code deploy/test whole}: the other direction, also with foreign values in own requests.
     * Other roles take a third of the routes, and Dudley those that MK Together has no use for.
     */
    BOTH,
    /** Every role requests every route in both directions. */
    WHOLE
  }

  private static final Depth DEPTH =
      Depth.valueOf(
          System.getProperty("candour.walk", TestScope.WHOLE ? "both" : "once")
              .toUpperCase(Locale.ROOT));
  private static final boolean WHOLE = DEPTH == Depth.WHOLE;

  private RunningService service;
  private DemoSignInClient door;
  private TenantTestData miltonKeynes;
  private TenantTestData dudley;
  private List<CrawlEndpoint> inMiltonKeynes;
  private List<CrawlEndpoint> inDudley;
  private Set<String> logged;
  private final Map<String, String> keys = new HashMap<>();
  private final Map<String, String> foundNowhere = new TreeMap<>();
  final CrawlFindings filling = new CrawlFindings();
  private final Map<String, CrawlFindings> walked = new HashMap<>();
  private final Set<String> keptBefore = new TreeSet<>();
  private final Set<String> keptAfter = new TreeSet<>();
  private final SharedCookieJar browser = new SharedCookieJar();
  private final Map<String, CrawlUser> signedIn = new HashMap<>();
  private final Map<String, CrawlUser> tooLate = new HashMap<>();
  private final Map<DemoSignInClient.Person, CrawlUser> apiUsers = new HashMap<>();
  private final Map<String, Map<String, String>> shared = new HashMap<>();
  private String jointAudit = "";

  @BeforeAll
  void make_something_of_everything_in_both() throws Exception {
    service = CrawledDemo.forIsolation();
    logged = service.log().lines().collect(Collectors.toCollection(HashSet::new));
    createTestData(service.baseUrl());
  }

  @AfterAll
  void stop_the_service() {
    service.close();
  }

  void createTestData(URI address) throws Exception {
    HttpClient http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();
    door = DemoSignInClient.of(http, address);
    // In the fictional partnerships, so that the crawled ones' own audits stay as they are.
    jointAudit =
        new JointAuditSetup(signIn("the scrutineer", "mk-together", "imran-qureshi"))
            .draw("wrenfield", "carrowby");
    miltonKeynes = made("mk-together");

    dudley = made("dudley");
    Tenant spareKent =
        tenant(
            made("kent"),
            union(miltonKeynes, dudley),
            signIn("the scrutineer", "kent", "imran-qureshi"),
            signIn("a nurse", "kent", "rachel-tan"));
    CrawlUser contact = signIn("who answers for an agency", "mk-together", "tom-ferris");
    CrawlUser[] inMk = {signIn("the scrutineer", "mk-together", "imran-qureshi"), contact};
    Supplier<Tenant> spareMk =
        () -> tenant(made("mk-together").withProposalBy(contact), dudley.marks(), inMk);
    if (DEPTH != Depth.BOTH) {
      Tenant home = tenant(dudley, miltonKeynes.marks(), operator());
      inDudley = fill(ownCrawl(), home, spareMk.get(), spareKent);
    }
    if (DEPTH != Depth.ONCE) {
      Tenant spareDudley = tenant(made("dudley"), miltonKeynes.marks());
      Tenant home = tenant(miltonKeynes, dudley.marks(), operator());
      OwnTenantCrawl crawl = ownCrawl();
      inMiltonKeynes = fill(crawl, home, spareMk.get(), spareDudley, spareKent);
      if (DEPTH == Depth.BOTH) {
        inDudley = inMiltonKeynes.stream().filter(r -> crawl.isFoundIn("dudley", r)).toList();
      }
    }
  }

  private static Tenant tenant(TenantTestData records, Set<String> foreign, CrawlUser... others) {
    return new Tenant(
        records,
        Stream.concat(Stream.of(records.unit()), Stream.of(others)).toList(),
        minus(foreign, records.marks()));
  }

  private OwnTenantCrawl ownCrawl() {
    return new OwnTenantCrawl(
        operations(), new PageRouteMatcher(PageRouteScanner.ofPages()), filling, keys);
  }

  private List<CrawlEndpoint> fill(OwnTenantCrawl each, Tenant home, Tenant... fallbacks) {
    String partnership = home.records().partnership();
    TenantTestData forApi = made(partnership, true);
    TenantTestData forPages = DEPTH == Depth.ONCE ? forApi : made(partnership, true);
    List<CrawlEndpoint> routes =
        each.fill(home, forApi, forPages, List.of(fallbacks), IsolationIT::needsControl);
    foundNowhere.putAll(each.foundNowhere());
    shared.clear(); // its writes may have discarded a draft or closed a sandbox
    return routes;
  }

  /** The short crawl's only own writes are those that start a trial, whose result a GET reads. */
  private static boolean needsControl(CrawlEndpoint route) {
    return DEPTH != Depth.ONCE
        || route.method().equals("GET")
        || route.template().matches("/api/.*/(trial|frameworks/[^/]+/cases)");
  }

  private TenantTestData made(String partnership) {
    return made(partnership, false);
  }

  private TenantTestData made(String partnership, boolean sendsReport) {
    TenantTestData.SetupScript story = CrawlSetupScripts.of(partnership);
    Map<String, CrawlUser> asking = new LinkedHashMap<>();
    story.asking().forEach(person -> asking.put(person, apiUser(partnership, person)));
    CrawlUser late =
        tooLate.computeIfAbsent(
            partnership,
            otherPartnership ->
                CrawlUser.withExpiredSession(
                    door, browser, new DemoSignInClient.Person(otherPartnership, story.unit())));
    CrawlUser unit = unitOf(partnership);
    Optional<CrawlUser> scrutineer =
        Optional.of(story.scrutineer())
            .filter(person -> !person.isEmpty())
            .map(person -> apiUser(partnership, person));
    // Dudley has no scrutineer, and its chair writes that section of the annual report.
    CrawlUser scrutinyAuthor =
        scrutineer.orElseGet(() -> apiUser(partnership, CrawlSetupScripts.DUDLEY_CHAIR));
    return TenantTestData.create(
            new CaseParticipantsSetup.Cast(unit, asking, late, scrutineer, scrutinyAuthor),
            story,
            shared.computeIfAbsent(partnership, this::sharedValues),
            sendsReport)
        .withCurrentEtags()
        .openedBy(operator());
  }

  /** Kent is used only for routes about cases, so it names MK Together's drafts, not its own. */
  private Map<String, String> sharedValues(String partnership) {
    String drafting = partnership.equals("kent") ? "mk-together" : partnership;
    Map<String, String> values =
        new HashMap<>(
            TenantTestData.laterStages(unitOf(partnership), CrawlSetupScripts.of(partnership)));
    values.putAll(TenantTestData.policyWork(unitOf(drafting), drafting));
    values.putAll(JointAuditSetup.values(jointAudit));

    return values;
  }

  private CrawlUser unitOf(String partnership) {
    return signIn("the business unit", partnership, CrawlSetupScripts.of(partnership).unit());
  }

  private CrawlUser apiUser(String partnership, String person) {
    return apiUsers.computeIfAbsent(
        new DemoSignInClient.Person(partnership, person),
        who -> CrawlUser.apiOnly(door, browser, person, who));
  }

  /** Returns the operator, who has no role in any partnership. */
  private CrawlUser operator() {
    return signIn("an operator of the service", "service", "robin-ellis");
  }

  private List<CrawlEndpoint> operations() {
    CrawlResponse description =
        CrawlUser.notSignedIn(door, browser)
            .send(new CrawlRequest("", "GET", "/api/openapi", "", "", Map.of()));
    return OpenApiEndpointReader.of(description.body()).operations();
  }

  private static Set<String> minus(TenantTestData whole, TenantTestData without) {
    return minus(whole.marks(), without.marks());
  }

  private static Set<String> minus(Set<String> source, Set<String> excluded) {
    Set<String> rest = new TreeSet<>(source);
    rest.removeAll(excluded);
    return rest;
  }

  private static Set<String> union(TenantTestData tenantTestData, TenantTestData other) {
    Set<String> marks = new TreeSet<>(tenantTestData.marks());
    marks.addAll(other.marks());
    return marks;
  }

  @Test
  void every_endpoint_has_its_values_and_its_form() {
    assertEquals("", filling.report());
    assertThat(DEPTH == Depth.ONCE ? inDudley : inMiltonKeynes).hasSizeGreaterThan(60);
  }

  /** Otherwise a wrongly filled URL would pass as isolated, because it is found nowhere. */
  @Test
  void every_endpoint_can_be_called_with_the_tenants_own_data() {
    assertEquals(Map.of(), foundNowhere);
  }

  @Test
  void nothing_is_found_and_nothing_is_disclosed() {
    assertThat(crawl()).extracting(CrawlFindings::report).containsOnly("");
  }

  @Test
  void no_marker_word_of_any_tenant_reaches_the_log() {
    crawl();
    Set<String> marks = union(miltonKeynes, dudley);
    assertEquals(
        List.of(),
        service
            .log()
            .lines()
            .filter(line -> !logged.contains(line))
            .map(IsolationIT::withoutPersonIds)
            .filter(line -> marks.stream().anyMatch(line::contains))
            .toList());
  }

  /** A security event names people by id, in these two fields only. */
  private static String withoutPersonIds(String line) {
    return line.contains(SecurityLogEntry.LOGGER)
        ? line.replaceAll("\"(person|subject)\":\"[^\"]*\"", "")
        : line;
  }

  /**
   * An erasure removes saved forms only in its own partnership, and the crawl erases only in its
   * own.
   */
  @Test
  void a_saved_form_is_still_there_for_its_author() {
    crawl();
    assertEquals(
        Set.of(),
        keptBefore.stream().filter(k -> !keptAfter.contains(k)).collect(Collectors.toSet()));
    assertFalse(keptBefore.isEmpty(), "nothing was kept anywhere");
  }

  private static boolean hasSavedForm(TenantTestData tenantTestData) {
    CrawlResponse kept =
        tenantTestData.unit().send(new CrawlRequest("kept", "GET", "/kept", "", "", Map.of()));
    return kept.contains(tenantTestData.values().of("", "kept"));
  }

  @Test
  void adding_a_person_by_their_subject_id_there_copies_none_of_their_data() {
    crawl(); // crawl first: the crawls search for that word, which exists here afterwards
    String dudleySubject = dudley.values().of("", "who");
    Set<String> hidden = minus(dudley.marks(), miltonKeynes.marks());
    hidden.removeIf(dudleySubject::contains);
    CrawlFindings told = new CrawlFindings();
    CrawlRequest named =
        asked("{\"do\":\"name-person\",\"person\":\"" + dudleySubject + "\",\"name\":\"A name\"}");
    CrawlRequest page =
        new CrawlRequest(
            "person", "GET", "/p/mk-together/people/person?who=" + dudleySubject, "", "", Map.of());
    CrawlResponse here = told.send(miltonKeynes.unit(), named, hidden);
    assertEquals(200, here.status(), here::toString);
    CrawlResponse shown = told.send(miltonKeynes.unit(), page, hidden);
    assertEquals(200, shown.status(), shown::toString);
    assertEquals("", told.report());
    JsonNode dudleyPeople = TenantTestData.get(dudley.unit(), "/api/partnerships/dudley/people");
    assertTrue(
        dudleyPeople.findValuesAsText("name").contains(dudley.values().of("", "name")),
        "there they go by their own name");
  }

  /**
   * These parameters have names that mean something else on other routes, so the crawl skips them.
   */
  @Test
  void imported_history_from_there_cannot_be_continued_or_tracked() {
    String review = miltonKeynes.values().of("", "pastReview");
    String action = miltonKeynes.values().of("", "pastItem");
    Set<String> hidden = minus(miltonKeynes, dudley);
    CrawlFindings told = new CrawlFindings();
    CrawlUser unit = dudley.unit();

    List<Integer> statuses =
        Stream.of(
                page("/p/dudley/under-way/child-rapid-review"),
                page("/p/dudley/under-way/child-rapid-review?from=" + review),
                page("/p/dudley/history?actions=open&selected=" + review),
                unit.form("/p/dudley/history", "&actions=" + action))
            .map(request -> told.send(unit, request, hidden).status())
            .toList();

    assertEquals("", told.report());
    assertEquals(List.of(200, 404, 200, 422), statuses);
  }

  @Test
  void lifting_a_copy_in_a_case_from_there_is_answered_as_for_a_case_that_never_was() {
    CrawlUser unit = miltonKeynes.unit();
    String cases = "/api/partnerships/mk-together/cases";
    String referral = CrawlSetupScripts.miltonKeynes().refer().replace("MARK", "protected");
    String own = cases + "/" + unit.post(cases, referral).path("reference").asText();
    String foreign = dudley.values().of("", "reference");

    CrawlResponse told = protectAndLift(unit, own, foreign);
    CrawlResponse known = protectAndLift(unit, own, CrawlParameterKind.OWN.madeUp(foreign));

    assertEquals(200, told.status(), told::toString);
    assertTrue(told.isLike(known), () -> told.diff(known));
  }

  private static CrawlResponse protectAndLift(CrawlUser unit, String caseUrl, String copy) {
    unit.post(
        caseUrl + "/entries",
        "{'do': 'add-relative', 'details': {'relationship': 'sibling', 'do-not-contact': true,"
            + " 'hide-address': false}}");
    String protection = TenantTestData.get(unit, caseUrl + "/protections").findPath("id").asText();
    String lift =
        "{\"do\": \"lift\", \"protection\": \"%s\", \"reason\": \"Safe now.\", \"copies\": [\"%s\"]}"
            .formatted(protection, copy);
    return unit.send(CrawlRequest.json("reviewProtection", caseUrl + "/protections/entries", lift));
  }

  /** A pack is first sent only once, and its {@code case} counts only if there are several. */
  @Test
  void sending_a_pack_from_a_case_there_is_answered_as_for_a_case_that_never_was() {
    String foreign = dudley.values().of("", "reference");

    CrawlResponse told = sendPackOfTwoCases(own -> foreign);
    CrawlResponse known = sendPackOfTwoCases(own -> CrawlParameterKind.OWN.madeUp(foreign));
    CrawlResponse ours = sendPackOfTwoCases(own -> own);

    assertThat(told.head()).contains("location=/p/mk-together/meetings/");
    assertTrue(told.isLike(known), () -> told.diff(known));
    assertThat(ours.head()).contains("location=/p/mk-together/cases/");
  }

  /**
   * Books a meeting and sends its pack.
   *
   * @param cameFrom gives the form's case, from the reference of one on the agenda
   */
  private CrawlResponse sendPackOfTwoCases(UnaryOperator<String> cameFrom) {
    CrawlUser unit = miltonKeynes.unit();
    TenantTestData.SetupScript story = CrawlSetupScripts.miltonKeynes();
    List<String> references =
        Stream.generate(() -> TenantTestData.aCase(unit, story, "packed")).limit(2).toList();
    String meeting = TenantTestData.aMeeting(unit, story, references);
    String send = "/p/mk-together/meetings/%s/%s/packs/send".formatted(story.body(), meeting);
    return unit.send(unit.form(send, "&case=" + cameFrom.apply(references.get(0))))
        .substituting("a-meeting", meeting);
  }

  /** The crawl replaces whole values, and a draft names its page in a part of one. */
  @Test
  void a_draft_for_a_page_there_is_answered_as_for_a_case_that_never_was() {
    CrawlUser unit = miltonKeynes.unit();
    String own = TenantTestData.aCase(unit, CrawlSetupScripts.miltonKeynes(), "drafted");
    String log = "/p/mk-together/cases/" + own + "/log";
    ScrapedForm form =
        ScrapedForm.on(unit.send(page(log)).body(), log, miltonKeynes.values()).stream()
            .filter(shown -> shown.has(FormFlow.DRAFT_FIELD))
            .findFirst()
            .orElseThrow();
    String foreign = dudley.values().of("", "reference");
    CrawlResponse known =
        saveDraft(form, log, log.replace(own, CrawlParameterKind.OWN.madeUp(foreign)));

    assertEquals(404, known.status(), known::toString);
    for (String partnership : List.of("mk-together", "dudley")) {
      CrawlResponse told =
          saveDraft(form, log, "/p/%s/cases/%s/log".formatted(partnership, foreign));
      assertTrue(told.isLike(known), () -> told.diff(known));
    }
    assertEquals(204, saveDraft(form, log, log).status());
  }

  /** Saves a form as a draft, as if it had been shown on another page. */
  private CrawlResponse saveDraft(ScrapedForm form, String shownOn, String claimed) {
    CrawlUser unit = miltonKeynes.unit();
    String fields =
        form.fields().stream()
            .filter(field -> !Set.of("csrf", FormDrafts.SAVE_BUTTON).contains(field.getKey()))
            .map(
                field ->
                    "&"
                        + field.getKey()
                        + "="
                        + CrawlEndpoint.encoded(field.getValue().replace(shownOn, claimed)))
            .collect(Collectors.joining());
    return unit.send(unit.form("/kept/draft", fields));
  }

  private static CrawlRequest page(String url) {
    return new CrawlRequest("page", "GET", url, "", "", Map.of());
  }

  private static CrawlRequest asked(String entry) {
    return new CrawlRequest(
        "recordOnPeople",
        "POST",
        "/api/partnerships/mk-together/people/entries",
        "application/json",
        entry,
        Map.of());
  }

  @Test
  void an_idempotency_key_does_not_replay_a_response_from_there() {
    String key = UUID.randomUUID().toString();
    String body = CrawlSetupScripts.dudley().refer().replace("MARK", "words").replace('\'', '"');
    CrawlRequest crawlRequest =
        new CrawlRequest(
            "refer",
            "POST",
            "/api/partnerships/dudley/cases",
            "application/json",
            body,
            Map.of("Idempotency-Key", key));
    CrawlResponse first = dudley.unit().send(crawlRequest);
    assertEquals(201, first.status(), first::toString);
    CrawlResponse again = dudley.unit().send(crawlRequest);
    assertEquals(first.normalised(), again.normalised(), "the key does what it is for");
    CrawlResponse refused = miltonKeynes.unit().send(crawlRequest);
    assertEquals(404, refused.status(), refused::toString);
    String ours =
        CrawlSetupScripts.miltonKeynes().refer().replace("MARK", "words").replace('\'', '"');
    CrawlResponse own =
        miltonKeynes
            .unit()
            .send(
                new CrawlRequest(
                    "refer",
                    "POST",
                    "/api/partnerships/mk-together/cases",
                    "application/json",
                    ours,
                    Map.of("Idempotency-Key", key)));
    assertEquals(201, own.status(), own::toString);
    assertFalse(own.contains("DU-2"), own::toString);
  }

  /** Crawls once for all the tests. */
  private List<CrawlFindings> crawl() {
    return DEPTH == Depth.ONCE ? List.of(fromDudley()) : List.of(fromMiltonKeynes(), fromDudley());
  }

  synchronized CrawlFindings fromMiltonKeynes() {
    return walked.computeIfAbsent(
        "mk-together",
        partnership ->
            walk(
                miltonKeynes,
                dudley,
                inMiltonKeynes,
                people(
                    List.of(
                        miltonKeynes.unit(),
                        signIn("of an agency", "mk-together", "karen-shaw"),
                        signIn("the scrutineer", "mk-together", "imran-qureshi"),
                        CrawlUser.notSignedIn(door, browser)),
                    () ->
                        List.of(
                            signIn("a panel member", "mk-together", "susan-bright"),
                            signIn("who holds nothing in either", "stockport", "fiona-grant"),
                            operator()))));
  }

  synchronized CrawlFindings fromDudley() {
    return walked.computeIfAbsent(
        "dudley",
        partnership ->
            walk(
                dudley,
                miltonKeynes,
                inDudley,
                people(
                    List.of(dudley.unit(), CrawlUser.notSignedIn(door, browser)),
                    () ->
                        List.of(
                            signIn("a panel member", "dudley", "marie-lennox"),
                            signIn("a deputy", "dudley", "neil-carver")))));
  }

  private static List<CrawlUser> people(
      List<CrawlUser> crawlUsers, Supplier<List<CrawlUser>> others) {
    return WHOLE ? Stream.concat(crawlUsers.stream(), others.get().stream()).toList() : crawlUsers;
  }

  /** Signs the user in twice, so that there is a second session to list and end. */
  private CrawlUser signIn(String role, String partnership, String person) {
    DemoSignInClient.Person otherPerson = new DemoSignInClient.Person(partnership, person);
    return signedIn.computeIfAbsent(
        partnership + "/" + person,
        k ->
            Stream.of("elsewhere", role)
                .map(where -> CrawlUser.signedIn(door, browser, where, otherPerson))
                .reduce((first, second) -> second)
                .orElseThrow());
  }

  /** Returns one of three shares that together cover all endpoints. */
  private static List<CrawlEndpoint> part(List<CrawlEndpoint> everything, int which) {
    return WHOLE
        ? everything
        : IntStream.range(0, everything.size())
            .filter(i -> i % 3 == which % 3)
            .mapToObj(everything::get)
            .toList();
  }

  private CrawlFindings walk(
      TenantTestData home,
      TenantTestData target,
      List<CrawlEndpoint> everything,
      List<CrawlUser> people) {
    TenantTestData other = target.withNewSavedForm(tooLate.get(target.partnership()));
    CrawlFindings findings = new CrawlFindings();
    if (hasSavedForm(other)) {
      keptBefore.add(other.partnership());
    }
    long begin = System.nanoTime();
    Set<String> foreign = minus(other, home);
    CrossTenantCrawl walk = new CrossTenantCrawl(home, foreign, findings);
    List<TenantTestData> tenantTestDatas =
        WHOLE ? List.of(other, other.another(new Random(SEED))) : List.of(other);
    people.parallelStream()
        .forEach(
            user -> {
              if (DEPTH == Depth.ONCE) {
                walk.atForeignUrls(
                    user, user.equals(home.unit()) ? everything : part(everything, 0), other);
              } else if (user.equals(home.unit())) {
                walk.crawlAs(user, everything, tenantTestDatas);
              } else {
                walk.crawlAs(user, part(everything, people.indexOf(user)), List.of(other));
              }
            });
    if (hasSavedForm(other)) {
      keptAfter.add(other.partnership());
    }
    long operations = everything.stream().filter(a -> a.template().startsWith("/api/")).count();
    System.out.println(
        String.format(
            Locale.UK,
            "Isolation, %s asked for what is of %s: %d forms of operations and %d routes, %d"
                + " people, %d foreign words, %,d requests in %.0f s, %d leaks",
            home.partnership(),
            other.partnership(),
            operations,
            everything.size() - operations,
            people.size(),
            walk.foreignWords(),
            findings.requests(),
            (System.nanoTime() - begin) / 1e9,
            findings.count()));
    return findings;
  }
}
