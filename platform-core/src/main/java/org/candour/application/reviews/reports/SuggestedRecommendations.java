package org.candour.application.reviews.reports;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.candour.application.common.sections.SuggestedItems;

/**
 * Offers what follows a heading about recommendations, for the author to confirm. Nothing ends the
 * offer early, since it is easier to remove an item than to notice that one is missing.
 */
final class SuggestedRecommendations {
  private static final Pattern OPENING =
      Pattern.compile("(?i)(?=.*recommend).*[:?]|recommendations?");

  /** An opening that is not the start of a recommendation's own sentence. */
  private static final Pattern TITLE = Pattern.compile("(?i).*\\?|(\\S+ )?recommendations?:?");

  private static final Pattern NOTHING =
      Pattern.compile("(?i)(none|nothing|nil|n/a|no further actions?)\\.?");

  private SuggestedRecommendations() {}

  static List<String> in(String heading, String text) {
    List<String> lines =
        text.lines().dropWhile(line -> !mentionedIn(heading) && !opens(line)).toList();
    boolean titled = !lines.isEmpty() && isTitle(lines.get(0));
    return SuggestedItems.in(String.join("\n", lines.subList(titled ? 1 : 0, lines.size())))
        .stream()
        .filter(SuggestedRecommendations::isSomething)
        .toList();
  }

  static boolean mentionedIn(String heading) {
    return heading.toLowerCase(Locale.ROOT).contains("recommend");
  }

  static boolean isSomething(String item) {
    return !NOTHING.matcher(item).matches();
  }

  static boolean isTitle(String line) {
    return opens(line) && TITLE.matcher(line.strip()).matches();
  }

  static boolean opens(String line) {
    return OPENING.matcher(line.strip()).matches();
  }
}
