package org.candour.deploy.walk;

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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.deploy.launch.FrontDoor;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.walk.Filling.Tenant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Verifies tenant isolation by calling every OpenAPI operation and page route with another
 * partnership's data, as every kind of user. Endpoints are discovered from the running service and
 * the controller classes, so new ones are crawled automatically, and one that cannot be filled
 * fails the test.
 */
@DisplayName("Of another partnership")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IsolationIT {
  /** Selects which other cases are also requested. */
  private static final long SEED = 20_260_114;

  /** How much is crawled, set by {@code -Dcandour.walk}. Every depth requests every route. */
  private enum Depth {
    /** {@code deploy/test}: Dudley's business unit and a visitor ask for MK Together's records. */
    ONCE,
    /** {@code deploy/test whole}: both directions, and other roles take a third of the routes. */
    BOTH,
    /** Every role requests every route in both directions. */
    WHOLE
  }

  private static final Depth DEPTH =
      Depth.valueOf(System.getProperty("candour.walk", "once").toUpperCase(Locale.ROOT));
  private static final boolean WHOLE = DEPTH == Depth.WHOLE;

  private RunningService service;
  private FrontDoor door;
  private Belongings miltonKeynes;
  private Belongings dudley;
  private List<Asked> inMiltonKeynes;
  private List<Asked> inDudley;
  private Set<String> logged;
  private final Map<String, String> keys = new HashMap<>();
  private final Map<String, String> foundNowhere = new TreeMap<>();
  final Findings filling = new Findings();
  private final Map<String, Findings> walked = new HashMap<>();
  private final Set<String> keptBefore = new TreeSet<>();
  private final Set<String> keptAfter = new TreeSet<>();
  private final Browser browser = new Browser();
  private final Map<String, Somebody> signedIn = new HashMap<>();
  private final Map<String, Somebody> tooLate = new HashMap<>();

  /** The crawl changes policies, people and calendars, so it does not share a service. */
  @BeforeAll
  void make_something_of_everything_in_both() throws Exception {
    service = RunningService.start();
    logged = service.log().lines().collect(Collectors.toCollection(HashSet::new));
    lay(service.address());
  }

  @AfterAll
  void stop_the_service() {
    service.close();
  }

  void lay(URI address) throws Exception {
    HttpClient http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();
    door = FrontDoor.of(http, address);
    miltonKeynes = made("mk-together");
    dudley = made("dudley");
    Tenant spareKent =
        tenant(
            made("kent"),
            union(miltonKeynes, dudley),
            somebody("the scrutineer", "kent", "imran-qureshi"),
            somebody("a nurse", "kent", "rachel-tan"));
    Somebody[] inMk = {
      somebody("the scrutineer", "mk-together", "imran-qureshi"),
      somebody("who answers for an agency", "mk-together", "tom-ferris")
    };
    Tenant spareMk = tenant(made("mk-together"), dudley.marks(), inMk);
    inDudley = fill(tenant(dudley, miltonKeynes.marks(), operator()), spareMk, spareKent);
    if (DEPTH != Depth.ONCE) {
      Tenant spareDudley = tenant(made("dudley"), miltonKeynes.marks());
      inMiltonKeynes =
          fill(
              tenant(miltonKeynes, dudley.marks(), operator()),
              tenant(made("mk-together"), dudley.marks(), inMk),
              spareDudley,
              spareKent);
    }
  }

  private static Tenant tenant(Belongings records, Set<String> foreign, Somebody... others) {
    return new Tenant(
        records,
        Stream.concat(Stream.of(records.unit()), Stream.of(others)).toList(),
        minus(foreign, records.marks()));
  }

  private List<Asked> fill(Tenant home, Tenant... fallbacks) {
    String partnership = home.records().partnership();
    Filling each = new Filling(operations(), new Ways(Routes.ofPages()), filling, keys);
    Belongings forApi = made(partnership);
    Belongings forPages = made(partnership);
    List<Asked> routes = each.fill(home, forApi, forPages, List.of(fallbacks));
    foundNowhere.putAll(each.foundNowhere());
    return routes;
  }

  private Belongings made(String partnership) {
    Belongings.Story story = Stories.of(partnership);
    Map<String, Somebody> asking = new LinkedHashMap<>();
    for (String person : story.asking()) {
      FrontDoor.Person one = new FrontDoor.Person(partnership, person);
      asking.put(person, Somebody.atTheInterface(door, browser, "who asks", one));
    }
    Somebody late =
        tooLate.computeIfAbsent(
            partnership,
            p -> Somebody.tooLate(door, browser, new FrontDoor.Person(p, story.unit())));
    Somebody unit = somebody("the business unit", partnership, story.unit());
    Optional<Somebody> scrutineer =
        Optional.of(story.scrutineer())
            .filter(person -> !person.isEmpty())
            .map(person -> new FrontDoor.Person(partnership, person))
            .map(one -> Somebody.atTheInterface(door, browser, "the scrutineer", one));
    return Belongings.made(new Involved.Cast(unit, asking, late, scrutineer), story)
        .seenNow()
        .openedBy(operator());
  }

  /** Returns the operator, who has no role in any partnership. */
  private Somebody operator() {
    return somebody("an operator of the service", "service", "robin-ellis");
  }

  private List<Asked> operations() {
    Answer description =
        Somebody.notSignedIn(door, browser)
            .send(new Ask("", "GET", "/api/openapi", "", "", Map.of()));
    return Description.of(description.body()).operations();
  }

  private static Set<String> minus(Belongings whole, Belongings without) {
    return minus(whole.marks(), without.marks());
  }

  private static Set<String> minus(Set<String> these, Set<String> those) {
    Set<String> rest = new TreeSet<>(these);
    rest.removeAll(those);
    return rest;
  }

  private static Set<String> union(Belongings one, Belongings other) {
    Set<String> marks = new TreeSet<>(one.marks());
    marks.addAll(other.marks());
    return marks;
  }

  @Test
  void everything_can_be_asked_for_everything_is_filled_with_ones_own() {
    assertEquals("", filling.words());
    assertEquals(Map.of(), foundNowhere, "is found with what is one's own");
    assertTrue(inDudley.size() > 60, () -> inDudley.size() + " are few");
  }

  @Test
  void nothing_is_found_and_nothing_is_disclosed() {
    assertThat(crawl()).extracting(Findings::words).containsOnly("");
  }

  @Test
  void no_word_comes_into_the_log_whoever_it_belongs_to() {
    crawl();
    Set<String> marks = union(miltonKeynes, dudley);
    assertEquals(
        List.of(),
        service
            .log()
            .lines()
            .filter(line -> !logged.contains(line) && marks.stream().anyMatch(line::contains))
            .toList());
  }

  /**
   * An erasure removes saved forms only in its own partnership, and the crawl erases only in its
   * own.
   */
  @Test
  void what_somebody_wrote_too_late_is_still_kept_for_them() {
    crawl();
    assertEquals(
        Set.of(),
        keptBefore.stream().filter(k -> !keptAfter.contains(k)).collect(Collectors.toSet()));
    assertFalse(keptBefore.isEmpty(), "nothing was kept anywhere");
  }

  private static boolean isKept(Belongings one) {
    Answer kept = one.unit().send(new Ask("kept", "GET", "/kept", "", "", Map.of()));
    return kept.tells(one.values().of("", "kept"));
  }

  @Test
  void who_is_made_known_by_what_the_sign_in_calls_somebody_there_brings_nothing_along() {
    crawl(); // crawl first: the crawls search for that word, which exists here afterwards
    String theirs = dudley.values().of("", "who");
    Set<String> hidden = minus(dudley.marks(), miltonKeynes.marks());
    hidden.removeIf(theirs::contains);
    Findings told = new Findings();
    Ask named = asked("{\"do\":\"name-person\",\"person\":\"" + theirs + "\",\"name\":\"A name\"}");
    Ask page =
        new Ask("person", "GET", "/p/mk-together/people/person?who=" + theirs, "", "", Map.of());
    Answer here = told.send(miltonKeynes.unit(), named, hidden);
    assertEquals(200, here.status(), here::toString);
    Answer shown = told.send(miltonKeynes.unit(), page, hidden);
    assertEquals(200, shown.status(), shown::toString);
    assertEquals("", told.words());
    JsonNode there = Belongings.get(dudley.unit(), "/api/partnerships/dudley/people");
    assertTrue(
        there.findValuesAsText("name").contains(dudley.values().of("", "name")),
        "there they go by their own name");
  }

  private static Ask asked(String entry) {
    return new Ask(
        "recordOnPeople",
        "POST",
        "/api/partnerships/mk-together/people/entries",
        "application/json",
        entry,
        Map.of());
  }

  @Test
  void a_key_is_no_way_to_an_answer_that_was_given_there() {
    String key = UUID.randomUUID().toString();
    String body = Stories.dudley().refer().replace("MARK", "words").replace('\'', '"');
    Ask theirs =
        new Ask(
            "refer",
            "POST",
            "/api/partnerships/dudley/cases",
            "application/json",
            body,
            Map.of("Idempotency-Key", key));
    Answer first = dudley.unit().send(theirs);
    assertEquals(201, first.status(), first::toString);
    Answer again = dudley.unit().send(theirs);
    assertEquals(first.timeless(), again.timeless(), "the key does what it is for");
    Answer refused = miltonKeynes.unit().send(theirs);
    assertEquals(404, refused.status(), refused::toString);
    String ours = Stories.miltonKeynes().refer().replace("MARK", "words").replace('\'', '"');
    Answer own =
        miltonKeynes
            .unit()
            .send(
                new Ask(
                    "refer",
                    "POST",
                    "/api/partnerships/mk-together/cases",
                    "application/json",
                    ours,
                    Map.of("Idempotency-Key", key)));
    assertEquals(201, own.status(), own::toString);
    assertFalse(own.tells("DU-2"), own::toString);
  }

  /** Crawls once for all the tests. */
  private List<Findings> crawl() {
    return DEPTH == Depth.ONCE ? List.of(fromDudley()) : List.of(fromMiltonKeynes(), fromDudley());
  }

  synchronized Findings fromMiltonKeynes() {
    return walked.computeIfAbsent(
        "mk-together",
        p ->
            walk(
                miltonKeynes,
                dudley,
                inMiltonKeynes,
                people(
                    List.of(
                        miltonKeynes.unit(),
                        somebody("of an agency", "mk-together", "karen-shaw"),
                        somebody("the scrutineer", "mk-together", "imran-qureshi"),
                        Somebody.notSignedIn(door, browser)),
                    () ->
                        List.of(
                            somebody("a panel member", "mk-together", "susan-bright"),
                            somebody("who holds nothing in either", "stockport", "fiona-grant"),
                            operator()))));
  }

  synchronized Findings fromDudley() {
    return walked.computeIfAbsent(
        "dudley",
        p ->
            walk(
                dudley,
                miltonKeynes,
                inDudley,
                people(
                    List.of(dudley.unit(), Somebody.notSignedIn(door, browser)),
                    () ->
                        List.of(
                            somebody("a panel member", "dudley", "marie-lennox"),
                            somebody("a deputy", "dudley", "neil-carver")))));
  }

  private static List<Somebody> people(List<Somebody> some, Supplier<List<Somebody>> others) {
    return WHOLE ? Stream.concat(some.stream(), others.get().stream()).toList() : some;
  }

  /** Signs the user in twice, so that there is a second session to list and end. */
  private Somebody somebody(String role, String partnership, String person) {
    FrontDoor.Person one = new FrontDoor.Person(partnership, person);
    return signedIn.computeIfAbsent(
        partnership + "/" + person,
        k ->
            Stream.of("elsewhere", role)
                .map(where -> Somebody.signedIn(door, browser, where, one))
                .reduce((first, second) -> second)
                .orElseThrow());
  }

  /** Returns one of three shares that together cover all endpoints. */
  private static List<Asked> part(List<Asked> everything, int which) {
    return WHOLE
        ? everything
        : IntStream.range(0, everything.size())
            .filter(i -> i % 3 == which % 3)
            .mapToObj(everything::get)
            .toList();
  }

  private Findings walk(
      Belongings home, Belongings other, List<Asked> everything, List<Somebody> people) {
    Findings findings = new Findings();
    if (isKept(other)) {
      keptBefore.add(other.partnership());
    }
    long begin = System.nanoTime();
    Set<String> foreign = minus(other, home);
    Walk walk = new Walk(home, foreign, findings, DEPTH != Depth.ONCE);
    List<Belongings> theirs =
        WHOLE ? List.of(other, other.another(new Random(SEED))) : List.of(other);
    people.parallelStream()
        .forEach(
            who -> {
              if (who.equals(home.unit())) {
                walk.as(who, everything, theirs);
              } else if (DEPTH == Depth.ONCE) {
                walk.atForeignUrls(who, part(everything, 0), other);
              } else {
                walk.as(who, part(everything, people.indexOf(who)), List.of(other));
              }
            });
    if (isKept(other)) {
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
