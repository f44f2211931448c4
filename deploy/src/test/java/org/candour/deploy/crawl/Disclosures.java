package org.candour.deploy.crawl;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The canary words stored in one case, and where each role has received them. */
@SuppressWarnings("EnumOrdinal") // ordinals only make the words distinct within one run
final class Disclosures {
  private static final Pattern WORD = Pattern.compile("zqcanary[a-z]{8}");
  private static final int ROUTES_SHOWN = 6;

  /** A file has two words, one in its name and one in its content. */
  private record Marker(Canary canary, boolean fileContent) {
    @Override
    public String toString() {
      return canary + (fileContent ? " (content)" : "");
    }
  }

  /** Keeps this case's words apart from those of the other cases in the service. */
  private final String tag = randomLetters(5);

  private final Map<String, Marker> stored = new LinkedHashMap<>();
  private final Map<Role, Map<Marker, Set<String>>> received = new EnumMap<>(Role.class);
  private final Map<Canary, Set<Role>> restricted = new EnumMap<>(Canary.class);

  /** Applies a framework's own {@code seen by}, which keeps these canaries from these roles. */
  void restrict(Set<Role> roles, Canary... canaries) {
    List.of(canaries).forEach(canary -> restricted.put(canary, roles));
  }

  boolean isPermitted(Canary canary, Role role) {
    return canary.isPermittedFor(role) && !restricted.getOrDefault(canary, Set.of()).contains(role);
  }

  boolean isRequired(Canary canary, Role role) {
    return canary.isRequiredFor(role) && isPermitted(canary, role);
  }

  /** The word of a canary, which from now on counts as stored. */
  String word(Canary canary) {
    return word(new Marker(canary, false));
  }

  String wordInFile(Canary canary) {
    return word(new Marker(canary, true));
  }

  private synchronized String word(Marker marker) {
    int index = marker.canary().ordinal();
    String word =
        "zqcanary"
            + tag
            + letter(index / 26)
            + letter(index % 26)
            + (marker.fileContent() ? 'f' : 't');
    stored.put(word, marker);
    return word;
  }

  /**
   * A word that is added to every text that the role must not read. A single search for it then
   * tests all of those texts, which keeps the test within the rate limit on searches.
   */
  String forbiddenWord(Role role) {
    return "zq" + tag + letter(role.ordinal());
  }

  /** A word of the same shape that is stored nowhere. */
  String absentWord() {
    return "zq" + tag + "z";
  }

  String tag() {
    return tag;
  }

  private static String randomLetters(int count) {
    return new Random()
        .ints(count, 'a', 'z' + 1)
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }

  private static char letter(int index) {
    return (char) ('a' + index);
  }

  synchronized Set<Canary> storedCanaries() {
    return stored.values().stream()
        .map(Marker::canary)
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Canary.class)));
  }

  /** The stored canaries that a role must not read. */
  Set<Canary> hiddenFrom(Role role) {
    Set<Canary> hidden = storedCanaries();
    hidden.removeIf(canary -> isPermitted(canary, role));
    return hidden;
  }

  /** Whether a role has received every word that it needs. */
  synchronized boolean hasAllItNeeds(Role role) {
    return stored.values().stream()
        .noneMatch(marker -> isRequired(marker.canary(), role) && routes(role, marker).isEmpty());
  }

  /** The canaries of this case that occur in a text. */
  List<Canary> canariesIn(String text) {
    return markersIn(text).stream().map(Marker::canary).toList();
  }

  private synchronized List<Marker> markersIn(String text) {
    return WORD.matcher(text.toLowerCase(Locale.ROOT))
        .results()
        .map(found -> found.group())
        .filter(stored::containsKey)
        .map(stored::get)
        .toList();
  }

  /** Notes every word that a response has and its request did not. */
  synchronized void record(Role role, CrawlRequest request, CrawlResponse response) {
    List<Marker> sent = markersIn(request.toString());
    for (Marker marker : markersIn(response.head() + response.body())) {
      if (!sent.contains(marker)) {
        received
            .computeIfAbsent(role, any -> new LinkedHashMap<>())
            .computeIfAbsent(marker, any -> new TreeSet<>())
            .add(request.operation());
      }
    }
  }

  /** Forgets who has read a text so far, because it was lawful to read until its erasure. */
  void erased(Canary canary) {
    received.values().forEach(markers -> markers.remove(new Marker(canary, false)));
  }

  /** Whether a role has received a canary from one route. */
  boolean hasRead(Role role, Canary canary, String route) {
    return routes(role, new Marker(canary, false)).contains(route);
  }

  /** What a role has received from the first route but not the second. */
  List<String> onlyFrom(Role role, String first, String second, Set<Canary> except) {
    return stored.values().stream()
        .filter(marker -> !except.contains(marker.canary()))
        .filter(marker -> routes(role, marker).contains(first))
        .filter(marker -> !routes(role, marker).contains(second))
        .map(Marker::toString)
        .toList();
  }

  private Set<String> routes(Role role, Marker marker) {
    return received.getOrDefault(role, Map.of()).getOrDefault(marker, Set.of());
  }

  /** Every difference between the table and what these roles have received. */
  List<String> differences(Set<Role> roles) {
    List<String> differences = new ArrayList<>();
    for (Role role : roles) {
      for (Marker marker : stored.values()) {
        Set<String> routes = routes(role, marker);
        if (!routes.isEmpty() && !isPermitted(marker.canary(), role)) {
          differences.add(
              String.format(
                  Locale.UK,
                  "LEAK: %s reads %s on %d routes: %s",
                  role,
                  marker,
                  routes.size(),
                  routes.stream().limit(ROUTES_SHOWN).toList()));
        } else if (routes.isEmpty() && isRequired(marker.canary(), role)) {
          differences.add("HIDDEN: " + role + " cannot read " + marker + " anywhere");
        }
      }
    }
    return differences;
  }
}
