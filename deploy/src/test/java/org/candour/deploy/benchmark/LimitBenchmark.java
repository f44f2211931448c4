package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.candour.deploy.api.ServedOpenApiSchemas;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * The heaviest work at ten times its usual size, in a heap of 512 MB, while another partnership
 * keeps making requests. {@code deploy/measure limits} runs all of it, and {@code deploy/measure
 * large-pack} only the pack.
 */
@DisplayName("Figures at ten times the usual size")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LimitBenchmark {
  private static final String API = "/partnerships/" + SmallHeapService.PARTNERSHIP;
  private static final String PAGES = "/p/" + SmallHeapService.PARTNERSHIP;
  private static final String REVIEW = "/reviews/review-1";
  private static final Map<String, String> CONTACTS =
      Map.of("tvp", "tom-ferris", "mkuh", "priya-nair", "cnwl", "colin-west");
  private static final int ROWS = 5_000;
  private static final int AT_ONCE = 20;

  private SmallHeapService running;
  private TestApiClient unit;
  private PageClient pages;
  private LoadProbe probe;

  /** The path of a case with three chronologies of the maximum length. */
  private String largeCase;

  @BeforeAll
  void start() throws Exception {
    running = SmallHeapService.start(Map.of());
    unit = client(SmallHeapService.MANAGER);
    pages = running.manager();
    TestApiClient bystander = client(new DemoSignInClient.Person("dudley", "angela-dunn"));
    bystander.get("/partnerships/dudley/work").expectStatus(200);
    probe = new LoadProbe(running, bystander, "/partnerships/dudley/work");
    largeCase = caseWithChronologies();
  }

  @AfterAll
  void stop() {
    running.close();
  }

  @Test
  @Order(1)
  void large_pack() throws Exception {
    String pack = largeCase + REVIEW + "/packs/1";
    probe.measure(
        "pack of three chronologies of 5,000 rows",
        () -> {
          unit.post(API + largeCase + REVIEW + "/packs", "").expectStatus(201);
          JsonNode made = poll(API + pack, body -> !body.at("/pdf/state").asText().equals("waits"));
          assertThat(made.at("/pdf/state").asText()).isEqualTo("made");
          return made.path("pages") + " pages";
        });
    byte[] file = pages.file(PAGES + pack + "/pdf").readAllBytes();
    Files.write(Path.of("target", "measured-large-pack.pdf"), file); // to be looked at
    try (PDDocument pdf = Loader.loadPDF(file)) {
      assertThat(pdf.getNumberOfPages())
          .isEqualTo(unit.get(API + pack).body().path("pages").asInt());
    }
    measureDownload("its PDF", pack + "/pdf");
    measureDownload("its page", pack);
  }

  @Test
  @Order(2)
  void everything_else_about_the_large_case() throws Exception {
    String history = pages.page(PAGES + largeCase + "/history");
    String chronology =
        PageClient.link(history, "[^\"]+/history/\\d+/chronology").substring(PAGES.length());
    measureDownload("case page", largeCase);
    measureDownload("history", largeCase + "/history");
    measureDownload("one chronology", chronology);
    measureDownload("its workbook", chronology + "/workbook");
    measureDownload("merged chronology", largeCase + REVIEW + "/papers/child-chronology");
    measureDownload("letter", largeCase + REVIEW + "/letters/national");
    measureDownload("case export", largeCase + "/export");
    probe.measure(
        "journal, by the REST API",
        () ->
            size(unit.get(API + largeCase + "/journal").expectStatus(200).whole().body().length()));
    probe.measure(AT_ONCE + " case exports at once", () -> atOnce(largeCase + "/export"));
    probe.measure(AT_ONCE + " case pages at once", () -> atOnce(largeCase));
  }

  @Test
  @Order(3)
  void a_pack_over_the_limit_is_refused() throws Exception {
    String meeting =
        meetingAbout(List.of(largeCase, caseWithChronologies(), caseWithChronologies()));
    probe.measure(
        "refusal of a pack of 45,000 rows",
        () -> {
          TestApiClient.ApiResponse refusal =
              unit.post(API + meeting + "/packs", "").expectStatus(422);
          assertThat(refusal.reasons()).contains("the limit is 30,000");
          return "422";
        });
  }

  private void measureDownload(String name, String path) throws Exception {
    probe.measure(name, () -> size(download(path)));
  }

  private long download(String path) throws IOException, InterruptedException {
    try (InputStream body = pages.file(PAGES + path)) {
      return body.transferTo(OutputStream.nullOutputStream());
    }
  }

  /** Each request is either answered or, if it waited too long, refused. */
  private String atOnce(String path) throws Exception {
    List<Callable<Integer>> requests = new ArrayList<>();
    for (int i = 0; i < AT_ONCE; i++) {
      requests.add(() -> pages.status(PAGES + path));
    }
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    List<Integer> statuses = new ArrayList<>();
    for (Future<Integer> response : threads.invokeAll(requests)) {
      statuses.add(response.get());
    }
    threads.shutdown();
    assertThat(statuses).contains(200).isSubsetOf(200, 429, 503);
    return statuses.stream().filter(status -> status == 200).count() + " answered";
  }

  private static String size(long bytes) {
    return String.format(Locale.UK, "%,d kB", bytes / 1000);
  }

  /** Polls as often as the progress page does. */
  private JsonNode poll(String path, Predicate<JsonNode> finished) throws InterruptedException {
    Instant deadline = Instant.now().plus(Duration.ofMinutes(15));
    JsonNode body;
    do {
      assertThat(Instant.now()).as(path).isBefore(deadline);
      Thread.sleep(2_000);
      body = unit.get(path).expectStatus(200).body();
    } while (!finished.test(body));
    return body;
  }

  private TestApiClient client(DemoSignInClient.Person person)
      throws IOException, InterruptedException {
    DemoSignInClient door = running.door();
    return new TestApiClient(
        door.service().resolve("/api"),
        Optional.of(door.token(person)),
        new ServedOpenApiSchemas("components: {schemas: {Problem: {type: object}}}"));
  }

  private String newCase() {
    String path =
        "/cases/"
            + unit.post(API + "/cases", SimulatedAgencyUser.REFERRAL)
                .expectStatus(201)
                .body()
                .path("reference")
                .asText();
    for (String entry : SimulatedAgencyUser.UNTIL_BEGUN) {
      unit.post(API + path + "/entries", entry).expectStatus(200);
    }
    return path;
  }

  private String caseWithChronologies() throws IOException, InterruptedException {
    String path = newCase();
    StringJoiner contacts = new StringJoiner(", ");
    CONTACTS.forEach(
        (agency, person) ->
            contacts.add("{'agency': '%s', 'person': '%s'}".formatted(agency, person)));
    unit.post(
            API + path + "/entries",
            "{'do': 'ask-agencies', 'review': 'review-1', 'step': 'agency-information', 'agencies': ['%s'], 'contacts': [%s]}"
                .formatted(String.join("', '", CONTACTS.keySet()), contacts))
        .expectStatus(200);
    StringJoiner rows = new StringJoiner(", ");
    for (int i = 0; i < ROWS; i++) {
      String event =
          ("Contact number " + i + " with the family at home, nothing of note. ").repeat(6);
      rows.add("{'day': '%s', 'event': '%s'}".formatted(today().minusDays(1 + i % 2_000), event));
    }
    for (Map.Entry<String, String> contact : CONTACTS.entrySet()) {
      client(new DemoSignInClient.Person(SmallHeapService.PARTNERSHIP, contact.getValue()))
          .post(
              API + path + REVIEW + "/steps/agency-information/returns/" + contact.getKey(),
              "{'do': 'send-return', 'answer': 'return', 'answers': {'chronology': ["
                  + rows
                  + "]}}")
          .expectStatus(200);
    }
    return path;
  }

  private String meetingAbout(List<String> cases) {
    String meetings = "/bodies/lcrp/meetings";
    String booking =
        "{'startsAt': '%s', 'mode': 'in-room'}"
            .formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS));
    String path =
        meetings
            + "/"
            + unit.post(API + meetings, booking).expectStatus(201).body().path("meeting").asText();
    for (String item : cases) {
      unit.post(
              API + path + "/entries",
              "{'do': 'list-item', 'reference': '%s', 'review': 'review-1', 'step': 'recommendation'}"
                  .formatted(item.substring("/cases/".length())))
          .expectStatus(200);
    }
    return path;
  }

  private static LocalDate today() {
    return LocalDate.now(ZoneOffset.UTC);
  }
}
