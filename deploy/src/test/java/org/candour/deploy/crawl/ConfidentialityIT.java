package org.candour.deploy.crawl;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.deploy.crawl.EarlierReads.Read;
import org.candour.deploy.http.RouteSnapshots;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.MailingDemo;
import org.candour.deploy.launch.TestScope;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The canary test: within a partnership, users see only what their task needs.
 *
 * <p>Each scenario stores a distinct word in every place that takes text or a file. Every role then
 * reads pages, API operations, downloads and searches, and the words that it receives are compared
 * with the table in {@link Canary}, for leaks and for text that is wrongly hidden.
 *
 * <p>{@code deploy/test} plays one scenario, in which an asked agency reads every route and five
 * other roles the main channels. {@code deploy/test whole} plays them all, or those whose names
 * match {@code -Dcandour.scenarios}. There every role reads every route, except where {@link
 * EarlierReads} shows that this would only repeat an earlier scenario.
 *
 * <p>The checks across scenarios store any scenario that has not been played, so each test can run
 * alone. They come last because they then have least to do and most to check.
 *
 * <p>It reads pages, API responses, files, packs, minutes, letters, spreadsheets and exports. It
 * unpacks ZIP, Office and PDF files, and decodes Base64. As a visitor, it follows every link on the
 * public page and reads the feed. It also checks these rules:
 *
 * <ul>
 *   <li>A search for hidden text gets the same response as a search for a word that is stored
 *       nowhere. This includes text inside files.
 *   <li>Page titles, emails and the log contain no canary. The exceptions are a meeting's venue and
 *       joining link in an email.
 *   <li>A protection hides. In MK Together's scenario, every text that a full reader types in the
 *       case repeats one sentence and one address. The sentence is then restricted and the address
 *       marked unsafe. No one else may find either, and no export may have them.
 *   <li>Whatever else the business unit reads in a case's journal is also in its export and in a
 *       subject access bundle, which has the files too.
 *   <li>Every route about cases answers at least one role. Otherwise a route could pass by refusing
 *       everyone.
 * </ul>
 *
 * <p>There is a scenario for each of the four demo partnerships, and for a partnership that was
 * opened from the template. Others have appointed reviewers, several schools in one agency, or a
 * published review. A sandbox adds blind steps, manager approval and extensions.
 *
 * <p>The whole suite also checks that the listed routes answer, that every canary is stored and
 * that every role is played.
 */
@Tag("sampled")
@Tag("canary")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConfidentialityIT {
  private static final String MAIN_SCENARIO = "mkTogether";
  private static final Set<Role> MAIN_ROLES =
      EnumSet.of(
          Role.UNIT, Role.DECIDER, Role.CONFLICTED, Role.REFERRER, Role.RESPONDENT, Role.VISITOR);

  /** Roles that stand differently in these scenarios, so that no earlier read speaks for them. */
  private static final Map<String, Set<Role>> DIFFERENT_ACCESS =
      Map.of(
          "auditOfCaseFiles", Set.of(Role.RESPONDENT, Role.DRAFTER, Role.MATTER_READER),
          "selfAssessment", Set.of(Role.RESPONDENT, Role.DRAFTER),
          "published", Set.of(Role.DECIDER),
          "underWay", Set.of(Role.NOT_INVOLVED),
          "kentBeforeThePanel", Set.of(Role.RESPONDENT, Role.DRAFTER),
          "handover", Set.of(Role.MATTER_READER, Role.CONFLICTED),
          "schools", Set.of(Role.REFERRER, Role.RESPONDENT, Role.DRAFTER, Role.OUTSIDER));

  private final EarlierReads earlier = new EarlierReads();
  private final Map<String, Supplier<CanaryCase>> scenarios = new LinkedHashMap<>();
  private final Map<String, CanaryCase> stored = new LinkedHashMap<>();
  private final Map<CanaryCase, CanaryCrawl> crawls = new HashMap<>();
  private final Set<String> answered = ConcurrentHashMap.newKeySet();
  private MailingDemo demo;
  private List<CrawlEndpoint> routes;

  @BeforeAll
  void startDemo() throws Exception {
    demo = CrawledDemo.forCanaries();
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    DemoSignInClient door = DemoSignInClient.of(http, demo.service().baseUrl());
    CrawlRequest specification = new CrawlRequest("", "GET", "/api/openapi", "", "", Map.of());
    String openApi = CrawlUser.notSignedIn(door, new SharedCookieJar()).send(specification).body();
    routes =
        Stream.concat(
                OpenApiEndpointReader.of(openApi).operations().stream(),
                PageRouteScanner.ofPages().stream())
            .filter(route -> route.method().equals("GET"))
            .toList();

    CanaryScenarios all = new CanaryScenarios(new DemoUsers(door));
    scenarios.put(MAIN_SCENARIO, () -> withSurveyComment(all.mkTogether()));
    if (TestScope.WHOLE) {
      scenarios.put("auditOfCaseFiles", all::auditOfCaseFiles);
      scenarios.put("selfAssessment", all::selfAssessment);
      scenarios.put("published", all::published);
      scenarios.put("underWay", all::underWay);
      scenarios.put("dudley", () -> withNoticeToAgencies(all.dudley()));
      scenarios.put("stockport", all::stockport);
      scenarios.put("kent", all::kent);
      scenarios.put("kentBeforeThePanel", all::kentBeforeThePanel);
      scenarios.put("fromTemplate", all::fromTemplate);
      scenarios.put("withReviewers", all::withReviewers);
      scenarios.put("handover", all::handover);
      scenarios.put("schools", all::schools);
      scenarios.put("sandbox", all::sandbox);
    }
  }

  @AfterAll
  void stopOwnDemo() {
    if (TestScope.WHOLE) {
      demo.close();
    }
  }

  private CanaryCase withSurveyComment(CanaryCase mk) {
    new CanaryLearning(mk).surveyComment(new DatabaseClient(demo.service().home()));
    return mk;
  }

  private static CanaryCase withNoticeToAgencies(CanaryCase dudley) {
    List<Role> agencies = List.of(Role.REFERRER, Role.RESPONDENT, Role.DRAFTER);
    assertThat(agencies).as("before the notice").noneMatch(role -> readsOutcome(dudley, role));
    new CanarySteps(dudley).complete("others-informed");
    assertThat(agencies).as("after the notice").allMatch(role -> readsOutcome(dudley, role));
    return dudley;
  }

  /** The outcome is an option of the framework, so it has no canary word. */
  private static boolean readsOutcome(CanaryCase subject, Role role) {
    return Stream.of(subject.caseUrl(), subject.caseUrl() + "/journal")
        .map(url -> subject.get(role, url).toString())
        .anyMatch(json -> json.contains('"' + subject.id("option") + '"'));
  }

  private CanaryCase store(String scenario) {
    return stored.computeIfAbsent(scenario, name -> scenarios.get(name).get());
  }

  private List<CanaryCase> storeAll() {
    return scenarios.keySet().stream().map(this::store).toList();
  }

  private CanaryCrawl crawlOf(CanaryCase subject) {
    return crawls.computeIfAbsent(subject, key -> new CanaryCrawl(key, answered));
  }

  Stream<String> chosenScenarios() {
    String chosen = System.getProperty("candour.scenarios", ".*");
    return scenarios.keySet().stream().filter(name -> name.matches(chosen));
  }

  @Order(1)
  @ParameterizedTest(name = "{0}")
  @MethodSource("chosenScenarios")
  void each_role_reads_what_the_table_says_and_nothing_else(String scenario) {
    CanaryCase subject = store(scenario);
    CanaryCrawl crawl = crawlOf(subject);

    List<String> differences =
        crawl.run(
            TestScope.WHOLE ? subject.roles() : MAIN_ROLES,
            subject.ids("draft").isEmpty() ? routesAboutCases() : routes,
            (role, route) -> CanaryRoutes.isMainChannel(route) || alsoReads(scenario, role, route));
    earlier.add(crawl.answeredReads(), subject.disclosures());

    assertThat(String.join("\n", differences)).as(scenario).isEmpty();
  }

  private boolean alsoReads(String scenario, Role role, CrawlEndpoint route) {
    if (!TestScope.WHOLE) {
      return role == Role.RESPONDENT;
    }
    Set<Canary> hidden = stored.get(scenario).disclosures().hiddenFrom(role);
    return DIFFERENT_ACCESS.getOrDefault(scenario, Set.of()).contains(role)
        || !earlier.covers(new Read(role, route.what()), hidden);
  }

  private List<CrawlEndpoint> routesAboutCases() {
    return routes.stream().filter(route -> !CanaryRoutes.isCaseIndependent(route)).toList();
  }

  @Test
  void the_front_sheet_of_a_pack_names_the_subject_the_family_and_the_venue() {
    CanaryCase mk = store(MAIN_SCENARIO);

    crawlOf(mk).readByPosting(Role.DECIDER);

    assertThat(List.of(Canary.SUBJECT_NAME, Canary.RELATIVE_NAME, Canary.MEETING_VENUE))
        .allMatch(canary -> mk.disclosures().hasRead(Role.DECIDER, canary, CanaryCrawl.PACK_PDF));
  }

  /** The business unit downloads it, but it is the agency that reads it. */
  @Test
  void a_request_letter_has_only_what_its_agency_may_read() {
    CanaryCase mk = store(MAIN_SCENARIO);
    String url = mk.returnUrl(mk.id("agency of " + Role.DRAFTER)) + "/letter";

    for (String format : List.of("word", "pdf")) {
      CrawlResponse letter =
          mk.send(Role.UNIT, CrawlRequest.get("getRequestLetter", url + "?format=" + format));
      assertThat(mk.disclosures().canariesIn(letter.body()))
          .contains(Canary.SUBJECT_NAME, Canary.RELATIVE_NAME, Canary.REQUEST_TO_DRAFTER)
          .doesNotContainAnyElementsOf(mk.disclosures().hiddenFrom(Role.DRAFTER))
          .doesNotContainAnyElementsOf(CanaryProtections.NOT_EXPORTED);
    }
    assertThat(mk.send(Role.DRAFTER, CrawlRequest.get("getRequestLetter", url)).status())
        .isEqualTo(404);
  }

  @Test
  void a_member_who_cannot_open_a_late_case_reads_its_row_but_no_typed_text() {
    CanaryCase mk = store(MAIN_SCENARIO);
    String url = "/api/partnerships/mk-together/overview/late";
    String late = mk.get(Role.MATTER_READER, url).toString();

    assertThat(late).contains(mk.id("reference"), "for an inquest");
    assertThat(mk.disclosures().canariesIn(late)).isEmpty();
    assertThat(mk.get(Role.CONFLICTED, url).toString()).doesNotContain(mk.id("reference"));
  }

  @Test
  @Tag("long")
  void every_canary_is_stored_and_every_role_is_played() {
    Set<Canary> canaries = EnumSet.noneOf(Canary.class);
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (CanaryCase subject : storeAll()) {
      canaries.addAll(subject.disclosures().storedCanaries());
      roles.addAll(subject.roles());
    }

    assertThat(canaries).containsExactly(Canary.values());
    assertThat(roles).containsExactly(Role.values());
  }

  /** A route that refuses every role has been requested wrongly, and has proved nothing. */
  @Test
  void every_route_about_cases_answers_at_least_one_role() {
    List<CrawlEndpoint> expected =
        routesAboutCases().stream()
            .filter(route -> TestScope.WHOLE || CanaryRoutes.isInMainScenario(route))
            .toList();

    storeAll().forEach(subject -> crawlOf(subject).findReaders(expected));

    assertThat(expected).hasSizeGreaterThan(200);
    assertThat(expected.stream().map(CrawlEndpoint::what).filter(not(answered::contains)))
        .isEmpty();
  }

  /**
   * GET routes are all crawled. Any other route is crawled only if {@link CanaryCrawl} knows it.
   */
  @Test
  void every_other_route_that_reads_is_crawled_and_answers() {
    CanaryCrawl crawl = crawlOf(store(MAIN_SCENARIO));

    crawl.readByPosting(Role.UNIT);
    crawl.readByPosting(Role.DRAFTER);

    List<String> marked = RouteSnapshots.markedAsReads();
    assertThat(crawl.answeredPosts().stream().map(request -> routeOf(request, marked)).distinct())
        .as("the routes marked as reads in deploy/src/test/resources/routes")
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(marked);
  }

  private static String routeOf(String request, List<String> routes) {
    return routes.stream()
        .filter(route -> request.matches(route.replaceAll("\\{[^/]+}", "[^/]+")))
        .findFirst()
        .orElse(request);
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void emails_contain_no_stored_text_except_where_a_meeting_is() throws Exception {
    List<CanaryCase> cases = storeAll();
    demo.sendWaitingMail();
    StringBuilder emails = new StringBuilder();
    for (MimeMessage email : demo.received()) {
      emails.append(email.getSubject()).append('\n').append(textOf(email));
    }

    assertThat(emails).contains("Action needed");
    assertThat(cases.stream().flatMap(c -> c.disclosures().canariesIn(emails.toString()).stream()))
        .isSubsetOf(Canary.JOINING_LINK, Canary.MEETING_VENUE);
  }

  private static String textOf(Part part) throws MessagingException, IOException {
    if (part.getContent() instanceof Multipart parts) {
      StringBuilder text = new StringBuilder();
      for (int i = 0; i < parts.getCount(); i++) {
        text.append(textOf(parts.getBodyPart(i)));
      }
      return text.toString();
    }
    try (InputStream content = part.getInputStream()) {
      // calendar files fold long lines
      return new String(content.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n ", "");
    }
  }

  @Test
  @Order(Order.DEFAULT + 2)
  void the_log_contains_no_stored_text() {
    List<CanaryCase> cases = storeAll();
    String log = demo.service().log();

    assertThat(cases).isNotEmpty().flatMap(c -> c.disclosures().canariesIn(log)).isEmpty();
  }
}
