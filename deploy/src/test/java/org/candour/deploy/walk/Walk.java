package org.candour.deploy.walk;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Calls every endpoint with another partnership's data: under the caller's own partnership's URL,
 * under the other's URL, and as a value in a request to the caller's own.
 *
 * <p>The response for another tenant's record must be identical to that for a non-existent one, in
 * status, headers and body. If a request to an own URL contains another tenant's value, the
 * response is compared with that for a value that no tenant has.
 */
final class Walk {
  private static final String SENTINEL = "zz-sentinel-zz";

  private final Belongings home;
  private final Set<String> hidden;
  private final Findings findings;
  private final boolean thorough;
  private final Set<String> names;
  private final Map<String, Boolean> ours = new ConcurrentHashMap<>();
  private final Set<String> foreign = Collections.synchronizedSet(new TreeSet<>());

  /**
   * From one partnership to another.
   *
   * @param hidden what nobody of the first may be told
   * @param thorough whether to also try the other framework's ids, which are not confidential, and
   *     the saved-form parameter on every page instead of on one
   */
  Walk(Belongings home, Set<String> hidden, Findings findings, boolean thorough) {
    this.home = home;
    this.hidden = Set.copyOf(hidden);
    this.findings = findings;
    this.thorough = thorough;
    this.names = names();
  }

  /** Returns how many of the other partnership's values were used. */
  int foreignWords() {
    return foreign.size();
  }

  /** Crawls every endpoint as one user, who has no role in the other partnership. */
  void as(Somebody who, List<Asked> everything, List<Belongings> others) {
    Answers usual = new Answers(who);
    for (Asked asked : everything) {
      if (!asked.open()) {
        for (Belongings other : others) {
          addresses(who, asked, other, usual);
          words(who, asked, other);
        }
      }
    }
  }

  /** Only the URLs that name the other partnership or its records. */
  void atForeignUrls(Somebody who, List<Asked> routes, Belongings other) {
    Answers usual = new Answers(who);
    routes.stream()
        .filter(asked -> !asked.open())
        .forEach(asked -> addresses(who, asked, other, usual));
  }

  /** The baseline responses that a user gets for things that do not exist. */
  private final class Answers {
    private final Answer ofInterface;
    private final Answer ofPages;
    private final boolean signedIn;

    Answers(Somebody who) {
      String nothing = "/cases/" + Kind.OWN.madeUp("XX-2026-0001");
      signedIn = who.token().isPresent();
      ofInterface = read(who, "/api/partnerships/" + home.partnership() + nothing);
      ofPages = read(who, "/p/" + home.partnership() + nothing);
      int expected = signedIn ? 404 : 401;
      if (ofInterface.status() != expected || ofPages.status() != (signedIn ? 404 : 303)) {
        throw new IllegalStateException(ofInterface + "\n" + ofPages);
      }
    }

    private Answer read(Somebody who, String path) {
      return findings.send(who, new Ask("nothing", "GET", path, "", "", Map.of()), hidden);
    }

    /**
     * Returns the response to a form posted to a non-existent case, which echoes what was written.
     */
    private Answer sent(Somebody who, Ask ask) {
      // a case form accepts neither text as long as a policy nor files
      String nowhere =
          ask.path().contains("/policy/")
              ? ask.path().replaceFirst("^/p/[^/]+", "/p/" + Kind.OWN.madeUp("a-partnership"))
              : "/p/"
                  + home.partnership()
                  + "/cases/"
                  + Kind.OWN.madeUp("XX-2026-0001")
                  + (ask.type().startsWith("multipart/") ? "/files" : "/conflict");
      return findings.send(
          who, new Ask("nothing", "POST", nowhere, ask.type(), ask.body(), ask.headers()), hidden);
    }

    void mustBeNothing(Somebody who, Ask ask, Answer answer) {
      boolean atTheDoor =
          !signedIn
              && !ask.ofInterface()
              && answer.status() == 303
              && answer.head().contains("location=")
              && answer.head().contains("/sign-in")
              && answer.body().isEmpty();
      Answer nothing =
          ask.ofInterface() ? ofInterface : ask.method().equals("POST") ? sent(who, ask) : ofPages;
      if (!atTheDoor && !answer.timeless().equals(nothing.timeless())) {
        findings.add("NOT AS WHAT IS NOT THERE", who, ask, answer.against(nothing));
      }
    }
  }

  /** Tests the other tenant's URL, and the own URL with the other tenant's record ids. */
  private void addresses(Somebody who, Asked asked, Belongings other, Answers usual) {
    if (!asked.path().contains("partnership")) {
      return;
    }
    Ask theirs = asked.with(other.values());
    usual.mustBeNothing(who, theirs, findings.send(who, theirs, hidden));
    note(asked.path(), other);
    if (asked.path().stream().anyMatch(n -> !n.equals("partnership") && isForeign(n, other))) {
      Values mixed = other.values().with("partnership", home.partnership());
      Ask inOurs = asked.with(mixed, other.values(), Set.of());
      Answer answer = findings.send(who, inOurs, hidden);
      // a user without the permission is refused whichever record they name, even a non-existent
      // one
      boolean notTheirs = answer.status() == 403;
      if (!notTheirs && asked.path().stream().anyMatch(n -> isRecord(n) && isForeign(n, other))) {
        usual.mustBeNothing(who, inOurs, answer);
      } else {
        compare(who, asked, answer, inOurs, mixed, other);
      }
    }
  }

  /** Tests an own URL that contains framework ids that only the other tenant has. */
  private void compare(
      Somebody who, Asked asked, Answer answer, Ask sent, Values mixed, Belongings other) {
    Values never = mixed;
    Answer expected = answer;
    for (String name : asked.path()) {
      if (!name.equals("partnership") && isForeign(name, other)) {
        String said = mixed.of(asked.what(), name);
        String madeUp = Kind.of(name).madeUp(said);
        never = never.with(name, madeUp);
        expected = expected.saying(madeUp, said);
      }
    }
    Answer known = findings.send(who, asked.with(never, other.values(), Set.of()), hidden);
    if (!expected.timeless().equals(known.timeless())) {
      findings.add("NOT AS WHAT NEVER WAS", who, sent, expected.against(known));
    }
  }

  /** A request with the other tenant's value, and one with a value that no tenant has. */
  private record Pair(Ask theirs, String word, Ask nobodys, String madeUp) {}

  /**
   * Checks that both requests get the same response. Access is logged once a minute, so a minute
   * boundary between the two changes the access log; read-only requests are therefore retried once.
   */
  private void alike(Somebody who, Pair pair) {
    String against = against(who, pair);
    if (!against.isEmpty() && pair.theirs().method().equals("GET")) {
      against = against(who, pair);
    }
    if (!against.isEmpty()) {
      findings.add("NOT AS WHAT NEVER WAS", who, pair.theirs(), against);
    }
  }

  private String against(Somebody who, Pair pair) {
    Answer told = findings.send(who, pair.theirs(), hidden);
    Answer known = findings.send(who, pair.nobodys(), hidden);
    Answer blank = told.saying("«»", pair.word());
    Answer expected = known.saying("«»", pair.madeUp());
    return blank.timeless().equals(expected.timeless()) ? "" : blank.against(expected);
  }

  /** Tests an own URL with one of the other tenant's values in the query or body. */
  private void words(Somebody who, Asked asked, Belongings other) {
    for (String name : names) {
      if (isTried(asked, name) && takes(asked, name) && !Kind.makesKnown(asked.what(), name)) {
        for (String word : said(name, asked, other)) {
          foreign.add(word);
          String madeUp = Kind.of(name).madeUp(word);
          alike(who, new Pair(put(asked, name, word), word, put(asked, name, madeUp), madeUp));
        }
      }
    }
  }

  private boolean isTried(Asked asked, String name) {
    if (name.equals("names") && asked.template().endsWith("bundle")) {
      return false; // two bundles differ by the time they were made; the search takes the same
      // names
    }
    boolean sharedFilter = name.equals("kept") && !asked.template().endsWith("/facts");
    return thorough || (Kind.of(name) != Kind.OF_FRAMEWORK && !sharedFilter);
  }

  private Set<String> names() {
    Set<String> names = new TreeSet<>();
    home.values().byName().keySet().forEach(n -> names.add(n.substring(n.indexOf(':') + 1)));
    names.removeIf(n -> Kind.of(n) == Kind.COMMON && !n.equals("text"));
    return names;
  }

  private List<String> said(String name, Asked asked, Belongings other) {
    if (name.equals("text")) {
      return asked.query().contains(name) ? searched(other) : List.of();
    }
    return isForeign(name, other) ? List.of(other.values().of(asked.what(), name)) : List.of();
  }

  /** Returns search terms: the other tenant's case reference, a marker word and a person's name. */
  private List<String> searched(Belongings other) {
    return List.of(
        other.values().of("", "reference"),
        other.values().of("", "mark"),
        other.marks().stream().filter(m -> m.contains(" ")).findFirst().orElseThrow());
  }

  /**
   * Builds the request with a fresh idempotency key, or the second would be treated as a retry of
   * the first.
   */
  private Ask put(Asked asked, String name, String word) {
    Values own = home.values().with("Idempotency-Key", UUID.randomUUID().toString());
    return asked.query().contains(name)
        ? asked.with(own.with(name, word))
        : asked.with(own, own.with(name, word), Set.of(name));
  }

  private boolean takes(Asked asked, String name) {
    return asked.query().contains(name)
        || asked.sends().body(home.values().with(name, SENTINEL), Set.of(name)).contains(SENTINEL);
  }

  /** A framework id is foreign only if the caller's own framework does not have it too. */
  private boolean isForeign(String name, Belongings other) {
    String word = other.values().byName().getOrDefault(name, "");
    return switch (Kind.of(name)) {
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
    return Kind.of(name) == Kind.OWN && !name.equals("partnership");
  }

  private void note(Set<String> names, Belongings other) {
    Set<String> theirs = new HashSet<>(names);
    theirs.removeIf(n -> !isForeign(n, other));
    theirs.forEach(n -> foreign.add(other.values().byName().get(n)));
  }
}
