package org.candour.deploy.crawl;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.launch.RunningService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The canary test: within a partnership, users see only what their task needs.
 *
 * <p>Each scenario stores a distinct word in every place that takes text or a file. Every role then
 * reads pages, API operations, downloads and searches, and the words that it receives are compared
 * with the table in {@link Canary}, for leaks and for text that is wrongly hidden.
 *
 * <p>To keep the build short, each role reads every route in one scenario, and the main channels in
 * the others.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConfidentialityIT {
  /** Runs after the scenarios, which have JUnit's default order. */
  private static final int LAST = Integer.MAX_VALUE;

  /** {@code deploy/test whole}: every role reads every route in every scenario. */
  private static final boolean EXHAUSTIVE =
      !System.getProperty("candour.walk", "once").equals("once");

  private final Set<String> answered = new HashSet<>();
  private final List<CanaryCase> cases = new ArrayList<>();
  private GreenMail mailServer;
  private RunningService service;
  private CanaryScenarios scenarios;
  private List<CrawlEndpoint> routes;

  @BeforeAll
  void start_the_service_with_a_mail_server() throws Exception {
    mailServer = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
    mailServer.start();
    service = RunningService.withMail("canary-home", mailServer.getSmtp().getPort());
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    DemoSignInClient door = DemoSignInClient.of(http, service.baseUrl());
    scenarios = new CanaryScenarios(new DemoUsers(door));
    CrawlRequest specification = new CrawlRequest("", "GET", "/api/openapi", "", "", Map.of());
    String openApi = CrawlUser.notSignedIn(door, new SharedCookieJar()).send(specification).body();
    routes =
        Stream.concat(
                OpenApiEndpointReader.of(openApi).operations().stream(),
                PageRouteScanner.ofPages().stream())
            .toList();
  }

  @AfterAll
  void stop_them() {
    service.close();
    mailServer.stop();
  }

  @Test
  void in_mk_together() {
    CanaryCase mk = scenarios.mkTogether();
    new CanaryLearning(mk).surveyComment(new DatabaseClient(service.home()));
    crawl(mk, mk.roles().toArray(Role[]::new));
    assertThat(List.of(Canary.SUBJECT_NAME, Canary.RELATIVE_NAME, Canary.MEETING_VENUE))
        .as("on the front sheet")
        .allMatch(canary -> mk.disclosures().hasRead(Role.DECIDER, canary, CanaryCrawl.PACK_PDF));
  }

  @Test
  void in_an_audit_of_case_files() {
    CanaryCase audit = scenarios.auditOfCaseFiles();
    crawl(audit, audit.roles().toArray(Role[]::new));
  }

  @Test
  void in_a_self_assessment() {
    CanaryCase audit = scenarios.selfAssessment();
    crawl(audit, audit.roles().toArray(Role[]::new));
  }

  @Test
  void after_a_review_is_published() {
    crawl(scenarios.published(), Role.UNIT);
  }

  @Test
  void in_dudley() {
    CanaryCase dudley = scenarios.dudley();
    List<Role> agencies = List.of(Role.REFERRER, Role.RESPONDENT, Role.DRAFTER);
    assertThat(agencies).as("before the notice").noneMatch(role -> readsOutcome(dudley, role));
    new CanarySteps(dudley).complete("others-informed");
    assertThat(agencies).as("after the notice").allMatch(role -> readsOutcome(dudley, role));
    crawl(dudley, Role.ENDORSER);
  }

  /** The outcome is an option of the framework, so it has no canary word. */
  private static boolean readsOutcome(CanaryCase subject, Role role) {
    return Stream.of(subject.caseUrl(), subject.caseUrl() + "/journal")
        .map(url -> subject.get(role, url).toString())
        .anyMatch(json -> json.contains('"' + subject.id("option") + '"'));
  }

  @Test
  void in_stockport() {
    crawl(scenarios.stockport());
  }

  @Test
  void in_kent() {
    crawl(scenarios.kent(), Role.ARBITER, Role.UNDECLARED);
  }

  @Test
  void in_kent_before_the_review_reaches_the_panel() {
    crawl(scenarios.kentBeforeThePanel());
  }

  @Test
  void in_a_partnership_opened_from_a_template() {
    crawl(scenarios.fromTemplate(), Role.UNIT, Role.RESPONDENT, Role.OPERATOR);
  }

  @Test
  void between_the_reviewers_of_two_reviews() {
    crawl(
        scenarios.withReviewers(),
        Role.AUTHOR,
        Role.REPLACED_AUTHOR,
        Role.OTHER_AUTHOR,
        Role.FAMILY_CONTACT);
  }

  @Test
  void between_schools_of_one_agency() {
    crawl(scenarios.schools(), Role.DRAFTER);
  }

  @Test
  void in_a_sandbox_with_blind_steps_and_manager_approval() {
    crawl(scenarios.sandbox(), Role.BLIND_READER, Role.MANAGER, Role.ACCESS_APPROVER);
  }

  /** The given roles read every route, and the others the main channels. */
  private void crawl(CanaryCase subject, Role... everywhere) {
    cases.add(subject);

    Set<Role> thorough = EXHAUSTIVE ? subject.roles() : Set.of(everywhere);
    List<CrawlEndpoint> main = readRoutes().filter(CanaryRoutes::isMainChannel).toList();
    boolean readsPolicy = !subject.ids("draft").isEmpty();
    List<CrawlEndpoint> read =
        readRoutes()
            .filter(route -> readsPolicy || !CanaryRoutes.isCaseIndependent(route))
            .toList();
    List<String> differences =
        new CanaryCrawl(subject, answered).run(role -> thorough.contains(role) ? read : main);
    System.out.printf(
        "Confidentiality in %s: %d roles, %d canaries, %d requests, %d differences%n",
        subject.id("partnership"),
        subject.roles().size(),
        subject.disclosures().storedCanaries().size(),
        subject.requests(),
        differences.size());
    assertThat(String.join("\n", differences)).isEmpty();
  }

  private Stream<CrawlEndpoint> readRoutes() {
    return routes.stream().filter(route -> route.method().equals("GET"));
  }

  @Test
  @Order(LAST)
  void every_canary_is_stored_and_every_role_is_played() {
    Set<Canary> stored = EnumSet.noneOf(Canary.class);
    Set<Role> played = EnumSet.noneOf(Role.class);
    for (CanaryCase subject : cases) {
      stored.addAll(subject.disclosures().storedCanaries());
      played.addAll(subject.roles());
    }
    assertThat(stored).containsExactly(Canary.values());
    assertThat(played).containsExactly(Role.values());
  }

  /** A route that refuses every role has been requested wrongly, and has proved nothing. */
  @Test
  @Order(LAST)
  void every_route_about_cases_answers_at_least_one_role() {
    Stream<String> aboutCases =
        readRoutes()
            .filter(route -> !CanaryRoutes.isCaseIndependent(route))
            .map(CrawlEndpoint::what);
    assertThat(aboutCases.filter(route -> !answered.contains(route))).isEmpty();
  }

  /** GET routes are all crawled. Any other route could also be a read, so it has to be listed. */
  @Test
  void every_other_route_is_classified() throws IOException {
    List<String> others =
        routes.stream()
            .filter(route -> !route.method().equals("GET"))
            .map(route -> route.method() + " " + route.template())
            .distinct()
            .toList();
    try (InputStream list = getClass().getResourceAsStream("/canary/non-get-routes.txt")) {
      Stream<String> listed =
          new String(list.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.isBlank() && !line.startsWith("#"));
      assertThat(listed)
          .as("deploy/src/test/resources/canary/non-get-routes.txt")
          .containsExactlyInAnyOrderElementsOf(others);
    }
  }

  @Test
  @Order(LAST)
  void emails_contain_no_stored_text_except_where_a_meeting_is() throws Exception {
    DatabaseClient database = new DatabaseClient(service.home());
    String skipTheBatchingDelay =
        "update candour.outbox set put_at = put_at - interval 15 minute,"
            + " next_at = next_at - interval 15 minute where state = 'waiting'";
    assertThat(database.query(skipTheBatchingDelay)).isEmpty();
    String due =
        "select count(*) from candour.outbox where state = 'waiting' and next_at < utc_timestamp()";
    Polling.until("the emails are sent", () -> database.query(due).equals("0"));
    StringBuilder emails = new StringBuilder();
    for (MimeMessage email : mailServer.getReceivedMessages()) {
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
  @Order(LAST)
  void the_log_contains_no_stored_text() {
    String log = service.log();
    assertThat(cases).isNotEmpty().flatMap(c -> c.disclosures().canariesIn(log)).isEmpty();
  }
}
