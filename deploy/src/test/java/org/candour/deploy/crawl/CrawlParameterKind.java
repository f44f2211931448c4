package org.candour.deploy.crawl;

import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Classifies a request parameter by what its value identifies. */
enum CrawlParameterKind {
  /** A record of one partnership, which all others must not find. */
  OWN,
  /** A person of one partnership. */
  PERSON,
  /** An id from a partnership's framework, which another may share. */
  OF_FRAMEWORK,
  /**
   * A number that each partnership counts separately, or a keyword of the service. It belongs to no
   * tenant.
   */
  COMMON;

  private static final Map<String, CrawlParameterKind> BY_NAME =
      Map.<String, CrawlParameterKind>ofEntries(
          Map.entry("partnership", OWN),
          Map.entry("reference", OWN),
          Map.entry("cases", OWN),
          Map.entry("case", OWN),
          Map.entry("duplicate", OWN),
          Map.entry("copies", OWN),
          Map.entry("meeting", OWN),
          Map.entry("item", OWN),
          Map.entry("businessItem", OWN),
          Map.entry("appointment", OWN),
          Map.entry("kept", OWN),
          Map.entry("draft", OWN),
          Map.entry("callback", OWN),
          Map.entry("referral", OWN),
          Map.entry("file", OWN),
          Map.entry("names", OWN),
          Map.entry("pastReview", OWN),
          Map.entry("pastItem", OWN),
          Map.entry("learningItem", OWN),
          Map.entry("finding", OWN),
          Map.entry("findings", OWN),
          Map.entry("id", OWN),
          Map.entry("task", OWN),
          Map.entry("tasks", OWN),
          Map.entry("person", PERSON),
          Map.entry("who", PERSON),
          Map.entry("manager", PERSON),
          Map.entry("chair", PERSON),
          Map.entry("checker", PERSON),
          Map.entry("author", PERSON),
          Map.entry("deputy", PERSON),
          Map.entry("expected", PERSON),
          Map.entry("body", OF_FRAMEWORK),
          Map.entry("type", OF_FRAMEWORK),
          Map.entry("register", OF_FRAMEWORK),
          Map.entry("step", OF_FRAMEWORK),
          Map.entry("rule", OF_FRAMEWORK),
          Map.entry("agency", OF_FRAMEWORK),
          Map.entry("agencies", OF_FRAMEWORK),
          Map.entry("into", OF_FRAMEWORK),
          Map.entry("seat", OF_FRAMEWORK),
          Map.entry("option", OF_FRAMEWORK),
          Map.entry("declarations", OF_FRAMEWORK),
          Map.entry("duty", OF_FRAMEWORK));

  /** Returns the names of every kind but {@link #COMMON}. */
  static Set<String> tenantNames() {
    return BY_NAME.keySet();
  }

  static CrawlParameterKind of(String name) {
    return BY_NAME.getOrDefault(name, COMMON);
  }

  /**
   * Checks whether the parameter adds a person by their sign-in subject id.
   *
   * <p>That id belongs to no tenant: one person may serve several partnerships, and each may add
   * them without knowing of the others. It is tested apart from the crawl, because the value then
   * becomes the tenant's own. The same applies to every word of a policy text, where one write also
   * outdates the base of a second.
   */
  static boolean introducesValue(String what, String name) {
    return what.matches("saveDraft(Text|Examples).*")
        || (what.endsWith("/policy/draft/build/{spot}") && name.equals("chair")) // a role's id
        || (what.equals("recordOnPeople name-person") && name.equals("person"))
        || (what.equals("POST /p/{partnership}/people/name") && name.equals("who"));
  }

  /** Returns a non-existent value of this kind, in the same format as the given one. */
  String madeUp(String like) {
    return switch (this) {
      case OWN ->
          like.equals(like.toLowerCase(Locale.ROOT))
              ? "nowhere-at-all"
              : like.substring(0, like.length() - 3) + "Q9Q";
      case PERSON -> like.startsWith("invited ") ? "invited " + "0".repeat(26) : "nobody-at-all";
      case OF_FRAMEWORK -> "nothing-at-all";
      case COMMON -> like;
    };
  }
}
