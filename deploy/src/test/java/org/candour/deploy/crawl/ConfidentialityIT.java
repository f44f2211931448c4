package org.candour.deploy.crawl;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.assertj.core.util.Throwables;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.MailingDemo;
import org.candour.deploy.launch.TestScope;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * The canary test: within a partnership, users see only what their task needs.
 *
 * <p>Each scenario stores a distinct word in every place that takes text or a file. Every role then
 * reads pages, API operations, downloads and searches, and the words that it receives are compared
 * with the table in {@link Canary}, for leaks and for text that is wrongly hidden.
 *
 * <p>{@code deploy/test} plays one scenario, in which an asked agency reads every route and five
 * other roles the main channels. {@code deploy/test whole} plays them all, or those whose names
 * match {@code -Dcandour.scenarios}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConfidentialityIT {
  private static final Set<Role> MAIN_ROLES =
      EnumSet.of(
          Role.UNIT, Role.DECIDER, Role.CONFLICTED, Role.REFERRER, Role.RESPONDENT, Role.VISITOR);

  private final Set<String> answered = new HashSet<>();
  private final List<CanaryCase> cases = new ArrayList<>();
  private final List<String> differences = new ArrayList<>();
  private MailingDemo demo;
  private CanaryScenarios scenarios;
  private List<CrawlEndpoint> routes;

  @BeforeAll
  void playScenarios() throws Exception {
    demo = MailingDemo.start("canary-home");
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    DemoSignInClient door = DemoSignInClient.of(http, demo.service().baseUrl());
    scenarios = new CanaryScenarios(new DemoUsers(door));
    CrawlRequest specification = new CrawlRequest("", "GET", "/api/openapi", "", "", Map.of());
    String openApi = CrawlUser.notSignedIn(door, new SharedCookieJar()).send(specification).body();
    routes =
        Stream.concat(
                OpenApiEndpointReader.of(openApi).operations().stream(),
                PageRouteScanner.ofPages().stream())
            .toList();
    play("mkTogether", this::playMkTogether);
    if (TestScope.WHOLE) {
      play("auditOfCaseFiles", () -> crawl(scenarios.auditOfCaseFiles()));
      play("selfAssessment", () -> crawl(scenarios.selfAssessment()));
      play("published", () -> crawl(scenarios.published()));
      play("underWay", () -> crawl(scenarios.underWay()));
      play("dudley", this::playDudley);
      play("stockport", () -> crawl(scenarios.stockport()));
      play("kent", () -> crawl(scenarios.kent()));
      play("kentBeforeThePanel", () -> crawl(scenarios.kentBeforeThePanel()));
      play("fromTemplate", () -> crawl(scenarios.fromTemplate()));
      play("withReviewers", () -> crawl(scenarios.withReviewers()));
      play("handover", () -> crawl(scenarios.handover()));
      play("schools", () -> crawl(scenarios.schools()));
      play("sandbox", () -> crawl(scenarios.sandbox()));
    }
  }

  @AfterAll
  void stopDemo() {
    demo.close();
  }

  /** A scenario that cannot be set up is a difference, so that it does not hide the later ones. */
  private void play(String name, Runnable scenario) {
    if (!name.matches(System.getProperty("candour.scenarios", ".*"))) {
      return;
    }
    int earlier = differences.size();
    try {
      scenario.run();
    } catch (RuntimeException | AssertionError e) {
      differences.add(name + ": NOT PLAYED: " + Throwables.getStackTrace(e));
    }
    List<String> found = differences.subList(earlier, differences.size());
    System.out.println("Confidentiality, " + name + ": " + found.size() + " differences");
    found.forEach(System.out::println);
  }

  private void playMkTogether() {
    CanaryCase mk = scenarios.mkTogether();
    new CanaryLearning(mk).surveyComment(new DatabaseClient(demo.service().home()));
    crawl(mk);
    assertThat(List.of(Canary.SUBJECT_NAME, Canary.RELATIVE_NAME, Canary.MEETING_VENUE))
        .as("on the front sheet")
        .allMatch(canary -> mk.disclosures().hasRead(Role.DECIDER, canary, CanaryCrawl.PACK_PDF));
  }

  private void playDudley() {
    CanaryCase dudley = scenarios.dudley();
    List<Role> agencies = List.of(Role.REFERRER, Role.RESPONDENT, Role.DRAFTER);
    assertThat(agencies).as("before the notice").noneMatch(role -> readsOutcome(dudley, role));
    new CanarySteps(dudley).complete("others-informed");
    assertThat(agencies).as("after the notice").allMatch(role -> readsOutcome(dudley, role));
    crawl(dudley);
  }

  /** The outcome is an option of the framework, so it has no canary word. */
  private static boolean readsOutcome(CanaryCase subject, Role role) {
    return Stream.of(subject.caseUrl(), subject.caseUrl() + "/journal")
        .map(url -> subject.get(role, url).toString())
        .anyMatch(json -> json.contains('"' + subject.id("option") + '"'));
  }

  private void crawl(CanaryCase subject) {
    cases.add(subject);

    Set<Role> thorough = TestScope.WHOLE ? subject.roles() : Set.of(Role.RESPONDENT);
    List<CrawlEndpoint> main = readRoutes().filter(CanaryRoutes::isMainChannel).toList();
    boolean readsPolicy = !subject.ids("draft").isEmpty();
    List<CrawlEndpoint> read =
        readRoutes()
            .filter(route -> readsPolicy || !CanaryRoutes.isCaseIndependent(route))
            .toList();
    String scenario = subject.id("partnership") + " " + subject.id("reference") + ": ";
    new CanaryCrawl(subject, answered)
        .run(
            TestScope.WHOLE ? subject.roles() : MAIN_ROLES,
            role -> thorough.contains(role) ? read : main)
        .forEach(difference -> differences.add(scenario + difference));
  }

  @Test
  void each_role_reads_what_the_table_says_and_nothing_else() {
    assertThat(String.join("\n", differences)).isEmpty();
  }

  private Stream<CrawlEndpoint> readRoutes() {
    return routes.stream().filter(route -> route.method().equals("GET"));
  }

  @Test
  @Tag("long")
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
  @Tag("long")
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
  void emails_contain_no_stored_text_except_where_a_meeting_is() throws Exception {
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
  void the_log_contains_no_stored_text() {
    String log = demo.service().log();
    assertThat(cases).isNotEmpty().flatMap(c -> c.disclosures().canariesIn(log)).isEmpty();
  }
}
