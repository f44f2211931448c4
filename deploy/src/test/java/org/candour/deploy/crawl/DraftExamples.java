package org.candour.deploy.crawl;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shortens a framework's examples for the drafts that the crawl creates. Running all of them takes
 * many seconds each time a draft is checked, and says nothing about tenant isolation.
 */
final class DraftExamples {
  private static final Pattern EXAMPLE = Pattern.compile("(?m)^  ([a-z0-9-]+):\\n(?:    .*\\n)+");
  private static final Pattern PARENT = Pattern.compile("(?m)^    from: ([a-z0-9-]+)");
  private static final Pattern DUE_DATE = Pattern.compile("(due: \\{ [A-Z0-9-]+: )[0-9-]+( \\})");

  private DraftExamples() {}

  /** The first example that expects a due date, and the examples that it continues from. */
  static String shortened(String yaml) {
    Map<String, String> examples = new LinkedHashMap<>();
    EXAMPLE.matcher(yaml).results().forEach(found -> examples.put(found.group(1), found.group()));
    Set<String> kept = new LinkedHashSet<>();
    String next =
        examples.values().stream().filter(DUE_DATE.asPredicate()).findFirst().orElseThrow();
    while (kept.add(next)) {
      Matcher parent = PARENT.matcher(next);
      next = parent.find() ? examples.get(parent.group(1)) : next;
    }
    String header = yaml.substring(0, yaml.indexOf("\nexamples:\n"));
    return header
        + "\nexamples:\n"
        + String.join("", examples.values().stream().filter(kept::contains).toList());
  }
}
