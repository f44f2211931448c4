package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.Http;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.launch.SharedService;
import org.candour.http.RequestId;
import org.jsoup.Jsoup;
import org.jsoup.nodes.FormElement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Fills a partnership's slots with reads that wait for a locked table, which takes no CPU time. */
@DisplayName("An overloaded service")
class OverloadIT extends AbstractHttpTestCase {
  /** More than a partnership may run on a node of any size. */
  private static final int READS = 13;

  /** More than a node has database connections. */
  private static final int CROWD = 40;

  private static final String SLEEP = "select sleep(300)";
  private static final String WAITING_FOR_LOCK =
      "select count(*) from information_schema.processlist where state like 'Waiting for table%'";
  private static final String NAME = "fact-subject-name";

  private final DatabaseClient database = new DatabaseClient(SharedService.get().home());
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stopThreads() {
    threads.shutdown();
  }

  @Test
  void refuses_excess_reads_but_serves_saves_other_partnerships_and_health_checks() {
    RawHttpUser unit = businessUnit();
    RawHttpUser neighbour = as("angela-dunn");
    String details = refer(unit.waitingForRateLimits(), "Invented.") + "/facts";
    String form = changedForm(unit.get(details));
    List<CompletableFuture<RawHttpResponse>> all = new ArrayList<>();

    String lock = lock("draft");
    try {
      List<CompletableFuture<RawHttpResponse>> pages =
          flood(READS, () -> unit.get("/p/mk-together/policy/draft"));
      List<CompletableFuture<RawHttpResponse>> calls =
          flood(READS, () -> unit.api("GET", MK + "/drafts", ""));
      all.addAll(pages);
      all.addAll(calls);

      RawHttpResponse page = first(pages);
      assertSays(503, "The service is busy", page);
      assertThat(page.header("Retry-After")).hasValue("5");
      assertThat(page.header("Content-Security-Policy")).isPresent();
      RawHttpResponse problem = first(calls);
      assertThat(problem.status()).isEqualTo(503);
      assertThat(problem.header("Retry-After")).hasValue("5");
      assertThat(problem.body()).contains("/api/problems/away", "The service is busy");

      RawHttpResponse saved = unit.postBody(details, form);
      assertThat(saved.status()).as(saved.toString()).isEqualTo(303);
      assertSays(200, "Sam Reed", unit.get(saved.header("Location").orElseThrow()));
      assertPage(200, neighbour.get("/p/dudley/meetings"));
      unit.get("/static/app.js").expect(200);
      assertThat(raw("GET /health/ready HTTP/1.1").status()).isEqualTo(200);
    } finally {
      database.query("kill query " + lock);
      all.forEach(CompletableFuture::join);
    }

    assertPage(200, unit.get(details));
    RawHttpResponse metrics =
        RawHttpResponse.send(SharedService.get().metrics(), "GET /metrics HTTP/1.1", "");
    assertThat(metrics.body())
        .containsPattern("candour_requests_refused_total\\{queue=\"read\"} [1-9]");
  }

  @Test
  void pages_wait_for_their_turn_without_taking_the_connections_that_saves_need() {
    RawHttpUser unit = businessUnit();
    String aCase = child(unit.waitingForRateLimits(), "Robin Ashdown");
    assertPage(200, unit.get(page(aCase)));
    List<CompletableFuture<RawHttpResponse>> pages = List.of();

    String lock = lock("sign_in_session");
    try {
      pages = flood(CROWD, () -> unit.get(page(aCase)));

      RawHttpResponse refused = first(pages);
      assertSays(503, "The service is busy", refused);
      assertThat(refused.body()).contains(refused.header(RequestId.HEADER).orElseThrow());
      assertThat(Integer.parseInt(database.query(WAITING_FOR_LOCK))).isBetween(1, READS - 1);
      done(
          unit,
          aCase + "/entries",
          "{'do': 'record-facts', 'facts': {'subject-name': 'Sam Reed'}}");
    } finally {
      database.query("kill query " + lock);
      pages.forEach(CompletableFuture::join);
    }

    assertThat(pages).extracting(page -> page.join().status()).contains(200);
    assertSays(200, "Sam Reed", unit.get(page(aCase)));
  }

  @Test
  void a_session_that_has_ended_opens_no_page_although_the_queue_knows_it() {
    RawHttpUser user = RawHttpUser.signedIn(baseUrl(), "martin-ellery");
    assertPage(200, user.get("/p/mk-together/work"));
    RawHttpUser withOldCookie = user.copy();

    user.post("/sign-out");

    assertThat(withOldCookie.get("/p/mk-together/work").header("Location").orElseThrow())
        .contains("/sign-in");
  }

  /** Returns the id of the connection that holds the lock until its query is killed. */
  private String lock(String table) {
    threads.execute(() -> database.query("lock tables candour." + table + " write; " + SLEEP));
    String holder = "select id from information_schema.processlist where info = '" + SLEEP + "'";
    return Polling.until("the table is locked", () -> database.query(holder), id -> !id.isEmpty());
  }

  private List<CompletableFuture<RawHttpResponse>> flood(
      int count, Supplier<RawHttpResponse> request) {
    return Stream.generate(() -> CompletableFuture.supplyAsync(request, threads))
        .limit(count)
        .toList();
  }

  private static RawHttpResponse first(List<CompletableFuture<RawHttpResponse>> responses) {
    return (RawHttpResponse)
        CompletableFuture.anyOf(responses.toArray(CompletableFuture<?>[]::new)).join();
  }

  private static String changedForm(RawHttpResponse page) {
    FormElement form = (FormElement) Jsoup.parse(page.body()).expectFirst("form.cd-form");
    form.expectFirst("[name=" + NAME + "]").val("Sam Reed");
    return Http.encode(
        form.formData().stream().flatMap(field -> Stream.of(field.key(), field.value())).toList());
  }
}
