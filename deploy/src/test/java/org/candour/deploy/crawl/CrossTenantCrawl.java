package org.candour.deploy.crawl;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.candour.proof.ByteString;

/**
 * Calls every endpoint with another partnership's data: under the caller's own partnership's URL,
 * under the other's URL, and as a value in a request to the caller's own.
 *
 * <p>The response for another tenant's record must be identical to that for a non-existent one, in
 * status, headers and body. If a request to an own URL contains another tenant's value, the
 * response is compared with that for a value that no tenant has.
 */
final class CrossTenantCrawl {
  private static final String SENTINEL = "zz-sentinel-zz";

  private final TenantTestData home;
  private final Set<String> hidden;
  private final CrawlFindings findings;
  private final Set<String> names;
  private final Map<String, Boolean> ours = new ConcurrentHashMap<>();
  private final Map<String, Boolean> ownReferences = new ConcurrentHashMap<>();
  private final Set<String> foreign = Collections.synchronizedSet(new TreeSet<>());

  /**
   * From one partnership to another.
   *
   * @param hidden what nobody of the first may be told
   */
  CrossTenantCrawl(TenantTestData home, Set<String> hidden, CrawlFindings findings) {
    this.home = home;
    this.hidden = Set.copyOf(hidden);
    this.findings = findings;
    this.names = names();
  }

  /** Returns how many of the other partnership's values were used. */
  int foreignWords() {
    return foreign.size();
  }

  /** Crawls every endpoint as one user, who has no role in the other partnership. */
  void crawlAs(CrawlUser user, List<CrawlEndpoint> everything, List<TenantTestData> others) {
    NotFoundBaseline usual = new NotFoundBaseline(user);
    for (CrawlEndpoint asked : everything) {
      if (!asked.open()) {
        for (TenantTestData other : others) {
          try {
            crawlUrls(user, asked, other, usual);
            crawlValues(user, asked, other);
          } catch (CrawlValues.MissingValueException none) {
            findings.addUnfilled(none, user, asked);
          }
        }
      }
    }
  }

  /** Only the URLs that name the other partnership or its records. */
  void atForeignUrls(CrawlUser user, List<CrawlEndpoint> routes, TenantTestData other) {
    NotFoundBaseline usual = new NotFoundBaseline(user);
    for (CrawlEndpoint asked : routes) {
      if (!asked.open()) {
        try {
          crawlUrls(user, asked, other, usual);
        } catch (CrawlValues.MissingValueException none) {
          findings.addUnfilled(none, user, asked);
        }
      }
    }
  }

  /** The baseline responses that a user gets for things that do not exist. */
  private final class NotFoundBaseline {
    private final CrawlResponse ofInterface;
    private final CrawlResponse ofPages;
    private final Map<CrawlRequest, CrawlResponse> ofForms = new HashMap<>();
    private final boolean signedIn;

    NotFoundBaseline(CrawlUser user) {
      String nothing = "/cases/" + CrawlParameterKind.OWN.madeUp("XX-2026-0001");
      signedIn = user.token().isPresent();
      ofInterface = read(user, "/api/partnerships/" + home.partnership() + nothing);
      ofPages = read(user, "/p/" + home.partnership() + nothing);
      int expected = signedIn ? 404 : 401;
      if (ofInterface.status() != expected || ofPages.status() != (signedIn ? 404 : 303)) {
        throw new IllegalStateException(ofInterface + "\n" + ofPages);
      }
    }

    private CrawlResponse read(CrawlUser user, String path) {
      return findings.send(user, CrawlRequest.get("nothing", path), hidden);
    }

    /**
     * Returns the response to a form posted to a non-existent case, which echoes what was written.
     */
    private CrawlResponse sent(CrawlUser user, CrawlRequest ask) {
      // a case form accepts neither text as long as a policy nor files
      String nowhere =
          ask.path().contains("/policy/")
              ? ask.path()
                  .replaceFirst("^/p/[^/]+", "/p/" + CrawlParameterKind.OWN.madeUp("a-partnership"))
              : "/p/"
                  + home.partnership()
                  + "/cases/"
                  + CrawlParameterKind.OWN.madeUp("XX-2026-0001")
                  + (ask.type().startsWith("multipart/") ? "/files" : "/conflict");
      return ofForms.computeIfAbsent(
          new CrawlRequest("nothing", "POST", nowhere, ask.type(), ask.body(), ask.headers()),
          form -> findings.send(user, form, hidden));
    }

    void expectNotFound(CrawlUser user, CrawlRequest ask, CrawlResponse answer) {
      boolean atTheDoor =
          !signedIn
              && !ask.isApiRequest()
              && answer.status() == 303
              && answer.head().contains("location=")
              && (answer.head().contains("/sign-in") || leadsToPublicForm(ask, answer))
              && answer.body().isEmpty();
      if (atTheDoor) {
        return;
      }
      CrawlResponse nothing =
          ask.isApiRequest()
              ? ofInterface
              : ask.method().equals("POST") ? sent(user, ask) : ofPages;
      if (!answer.isLike(nothing)) {
        findings.add("NOT AS WHAT IS NOT THERE", user, ask, answer.diff(nothing));
      }
    }
  }

  private static boolean leadsToPublicForm(CrawlRequest ask, CrawlResponse answer) {
    return ask.path().matches("/p/[^/]+/refer\\b.*") && answer.head().contains("/public/");
  }

  /** Tests the other tenant's URL, and the own URL with the other tenant's record ids. */
  private void crawlUrls(
      CrawlUser user, CrawlEndpoint asked, TenantTestData other, NotFoundBaseline usual) {
    if (!asked.path().contains("partnership")) {
      return;
    }
    CrawlRequest crawlRequest = asked.with(other.values());
    usual.expectNotFound(user, crawlRequest, findings.send(user, crawlRequest, hidden));
    note(asked.path(), other);
    if (storedIds(asked).stream().anyMatch(n -> !n.equals("partnership") && isForeign(n, other))) {
      CrawlValues mixed = other.values().with("partnership", home.partnership());
      CrawlRequest inOurs = asked.with(mixed, other.values(), Set.of());
      CrawlResponse answer = findings.send(user, inOurs, hidden);
      if (asked.path().contains("reference")
          && isOwnReference(mixed.of(asked.what(), "reference"))) {
        return; // it names the caller's own matter, so only the other's words would be a leak
      }
      // a user without the permission is refused whichever record they name, even a non-existent
      // one
      boolean notTheirs = answer.status() == 403;
      if (!notTheirs
          && storedIds(asked).stream().anyMatch(n -> isRecord(n) && isForeign(n, other))) {
        usual.expectNotFound(user, inOurs, answer);
      } else {
        compare(user, asked, answer, inOurs, mixed, other);
      }
    }
  }

  /** Any id starts an empty referral for whoever uses it, so it names no tenant's record. */
  private static List<String> storedIds(CrawlEndpoint asked) {
    return asked.path().stream()
        .filter(name -> !(name.equals("draft") && asked.template().contains("/refer/")))
        .toList();
  }

  /** Tests an own URL that contains framework ids that only the other tenant has. */
  private void compare(
      CrawlUser user,
      CrawlEndpoint asked,
      CrawlResponse answer,
      CrawlRequest sent,
      CrawlValues mixed,
      TenantTestData other) {
    CrawlValues never = mixed;
    CrawlResponse expected = answer;
    for (String name : storedIds(asked)) {
      if (!name.equals("partnership") && isForeign(name, other)) {
        String foreignValue = mixed.of(asked.what(), name);
        String madeUp = CrawlParameterKind.of(name).madeUp(foreignValue);
        never = never.with(name, madeUp);
        expected = expected.substituting(madeUp, foreignValue);
      }
    }
    CrawlResponse known = findings.send(user, asked.with(never, other.values(), Set.of()), hidden);
    if (!expected.isLike(known)) {
      findings.add("NOT AS WHAT NEVER WAS", user, sent, expected.diff(known));
    }
  }

  /** A request with the other tenant's value, and one with a value that no tenant has. */
  private record Pair(
      String name,
      CrawlRequest foreignRequest,
      String word,
      CrawlRequest controlRequest,
      String madeUp) {}

  /**
   * Checks that both requests get the same response. Access is logged once a minute, so a minute
   * boundary between the two changes the access log; read-only requests are therefore retried once.
   * So is the sandbox form, because only the first request finds a sandbox to close. So is the
   * sending of a pack, because only the first request finishes a task and leads to the next; {@link
   * IsolationIT} compares two first sendings.
   */
  private void expectSameResponse(CrawlUser user, Pair pair) {
    String against = diff(user, pair);
    CrawlRequest sent = pair.foreignRequest();
    if (!against.isEmpty()
        && (sent.method().equals("GET") || sent.path().matches(".*/(sandbox|packs/send)"))) {
      against = diff(user, pair);
    }
    if (!against.isEmpty()) {
      findings.add("NOT AS WHAT NEVER WAS", user, sent, against);
    }
  }

  private String diff(CrawlUser user, Pair pair) {
    CrawlResponse told = findings.send(user, pair.foreignRequest(), hidden);
    CrawlResponse known = findings.send(user, pair.controlRequest(), hidden);
    CrawlResponse blank = withoutEcho(told, pair.name(), pair.word());
    CrawlResponse expected = withoutEcho(known, pair.name(), pair.madeUp());
    return blank.isLike(expected) ? "" : blank.diff(expected);
  }

  /**
   * A page may repeat a value that it was sent, also as the hash that detects a stale form, or as
   * the label that the policy editor derives from an unknown id.
   */
  private static CrawlResponse withoutEcho(CrawlResponse response, String name, String value) {
    String hash = ByteString.utf8(name + '\0' + value + '\0').sha256().hex().substring(0, 10);
    String label =
        value.substring(0, 1).toUpperCase(Locale.ROOT) + value.substring(1).replace('-', ' ');
    return response
        .substituting("«»", value)
        .substituting("«#»", hash)
        .substituting(">«»</label>", ">" + label + "</label>");
  }

  /** Tests an own URL with one of the other tenant's values in the query or body. */
  private void crawlValues(CrawlUser user, CrawlEndpoint asked, TenantTestData other) {
    for (String name : names) {
      if (isTried(asked, name)
          && takes(asked, name)
          && !CrawlParameterKind.introducesValue(asked.what(), name)) {
        for (String word : foreignValues(name, asked, other)) {
          foreign.add(word);
          String madeUp = CrawlParameterKind.of(name).madeUp(word);
          expectSameResponse(
              user, new Pair(name, put(asked, name, word), word, put(asked, name, madeUp), madeUp));
        }
      }
    }
  }

  /**
   * Two bundles differ by the time they were made; the search takes the same names. The form that
   * closes a return ignores its person, and succeeds only the first time. A protection is lifted
   * only once too, so {@link IsolationIT} sets one for each request that names copies.
   */
  private static boolean isTried(CrawlEndpoint asked, String name) {
    return !(name.equals("names") && asked.template().endsWith("bundle"))
        && !(name.equals("person") && asked.template().matches("/p/.*/returns/.*/change"))
        && !(name.equals("copies") && asked.what().equals("reviewProtection lift"));
  }

  private Set<String> names() {
    Set<String> names = new TreeSet<>();
    home.values().byName().keySet().forEach(n -> names.add(n.substring(n.indexOf(':') + 1)));
    names.removeIf(n -> CrawlParameterKind.of(n) == CrawlParameterKind.COMMON && !n.equals("text"));
    return names;
  }

  private List<String> foreignValues(String name, CrawlEndpoint asked, TenantTestData other) {
    if (name.equals("text")) {
      return asked.query().contains(name) ? searchTerms(other) : List.of();
    }
    if (!isForeign(name, other)) {
      return List.of();
    }
    String word = other.values().of(asked.what(), name);
    boolean own = name.equals("reference") && isOwnReference(word);
    return word.isEmpty() || own ? List.of() : List.of(word);
  }

  /** A matter's reference starts with its register's prefix, which two policies may share. */
  private boolean isOwnReference(String reference) {
    return ownReferences.computeIfAbsent(
        reference,
        unknown -> {
          String url = "/api/partnerships/" + home.partnership() + "/cases/" + reference;
          CrawlRequest read = CrawlRequest.get("own matter", url);
          return findings.send(home.unit(), read, hidden).isSuccessful();
        });
  }

  /** Returns search terms: the other tenant's case reference, a marker word and a person's name. */
  private List<String> searchTerms(TenantTestData other) {
    return List.of(
        other.values().of("", "reference"),
        other.values().of("", "mark"),
        other.marks().stream().filter(m -> m.contains(" ")).findFirst().orElseThrow());
  }

  /**
   * Builds the request with a fresh idempotency key, or the second would be treated as a retry of
   * the first.
   */
  private CrawlRequest put(CrawlEndpoint asked, String name, String word) {
    CrawlValues own = home.values().with("Idempotency-Key", UUID.randomUUID().toString());
    return asked.query().contains(name)
        ? asked.with(own.with(name, word))
        : asked.with(own, own.with(name, word), Set.of(name));
  }

  private boolean takes(CrawlEndpoint asked, String name) {
    return asked.query().contains(name)
        || asked.sends().body(home.values().with(name, SENTINEL), Set.of(name)).contains(SENTINEL);
  }

  /** A framework id is foreign only if the caller's own framework does not have it too. */
  private boolean isForeign(String name, TenantTestData other) {
    String word = other.values().byName().getOrDefault(name, "");
    return switch (CrawlParameterKind.of(name)) {
      case COMMON -> false;
      case OWN, PERSON -> !word.isEmpty() && !word.equals(home.values().byName().get(name));
      case OF_FRAMEWORK -> !word.isEmpty() && !ours.computeIfAbsent(word, this::isOurs);
    };
  }

  private boolean isOurs(String word) {
    return Pattern.compile("\\b" + Pattern.quote(word) + "\\b")
        .matcher(home.values().of("", "yaml"))
        .find();
  }

  private static boolean isRecord(String name) {
    return CrawlParameterKind.of(name) == CrawlParameterKind.OWN && !name.equals("partnership");
  }

  private void note(Set<String> names, TenantTestData other) {
    Set<String> foreignNames = new HashSet<>(names);
    foreignNames.removeIf(n -> !isForeign(n, other));
    foreignNames.forEach(n -> foreign.add(other.values().byName().get(n)));
  }
}
