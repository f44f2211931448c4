package org.candour.config.form;

import java.text.Normalizer;
import java.util.Collection;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Generates ids for new policy items and rules. An id never changes, because cases refer to it. */
public final class PolicyIdGenerator {
  private static final int MAX_LENGTH = 40;
  private static final Pattern RULE = Pattern.compile("(.*?)([0-9]+)$");

  private PolicyIdGenerator() {}

  /** Derives a slug from a name, adding a number if it is already taken. */
  public static String of(String name, Collection<?> taken) {
    String plain =
        Normalizer.normalize(name, Normalizer.Form.NFD)
            .replaceAll("\\p{M}|['’]", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replaceAll("^-|-$", "");
    String id = plain.length() > MAX_LENGTH ? truncate(plain) : plain;
    String free = id.isEmpty() ? "new" : id;
    for (int n = 2; taken.contains(free); n++) {
      free = (id.isEmpty() ? "new" : id) + "-" + n;
    }
    return free;
  }

  private static String truncate(String id) {
    int end = id.lastIndexOf('-', MAX_LENGTH);
    return id.substring(0, end < 1 ? MAX_LENGTH : end);
  }

  /** Returns the next free rule id in the same series and format as {@code beside}. */
  public static String rule(String beside, Collection<String> taken) {
    Matcher parts = RULE.matcher(beside);
    String family = parts.matches() ? parts.group(1) : beside + "-";
    int digits = parts.matches() ? parts.group(2).length() : 2;
    int highest =
        taken.stream()
            .filter(id -> id.startsWith(family))
            .map(id -> id.substring(family.length()))
            .filter(rest -> rest.matches("[0-9]{1,6}"))
            .mapToInt(Integer::parseInt)
            .max()
            .orElse(0);
    return family + String.format(Locale.ROOT, "%0" + digits + "d", highest + 1);
  }
}
