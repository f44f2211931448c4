package org.candour.deploy.crawl;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The values to put into requests, by parameter or field name. A name may be scoped: {@code
 * plan-meeting:step} applies only to URLs and forms that contain {@code plan-meeting}.
 */
record CrawlValues(Map<String, String> byName) {
  CrawlValues {
    byName = Map.copyOf(byName);
  }

  /** Thrown when there is no value for a name, so that the endpoint cannot be crawled. */
  static final class MissingValueException extends RuntimeException {
    private static final long serialVersionUID = 1;

    MissingValueException(String where, String name) {
      super(
          "The crawl has no value for “"
              + name
              + "” of "
              + where
              + ". Add one to TenantTestData, and"
              + " classify it in CrawlParameterKind.");
    }
  }

  /** Returns the value with the most specific matching scope. */
  String of(String where, String name) {
    String ending = ":" + name;
    return byName.keySet().stream()
        .filter(key -> key.endsWith(ending) && where.contains(scopeOf(key)))
        .max(Comparator.comparing(String::length))
        .or(() -> Optional.of(name))
        .map(byName::get)
        .orElseThrow(() -> new MissingValueException(where, name));
  }

  private static String scopeOf(String key) {
    return key.substring(0, key.indexOf(':'));
  }

  boolean knows(String where, String name) {
    try {
      return !of(where, name).isEmpty();
    } catch (MissingValueException none) {
      return false;
    }
  }

  /** Returns a copy with another value for this name, in every scope. */
  CrawlValues with(String name, String value) {
    Map<String, String> all = new HashMap<>(byName);
    String ending = ":" + name;
    all.keySet().removeIf(key -> key.endsWith(ending));
    all.put(name, value);
    return new CrawlValues(all);
  }
}
