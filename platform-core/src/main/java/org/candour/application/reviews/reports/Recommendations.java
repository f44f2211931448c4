package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.candour.application.common.sections.ReportText;
import org.candour.domain.criteria.Value;
import org.candour.engine.assessment.RestrictedWords;

/** Finds the recommendations in a report's text, so that they become actions without retyping. */
final class Recommendations {

  private static final Pattern BULLET = Pattern.compile("^([-*•]|\\d{1,2}[.)])\\s+");
  private static final Pattern NOTHING =
      Pattern.compile("(?i)(none|nothing|nil|n/a|no further actions?)\\.?");

  private Recommendations() {}

  /** Returns each line under a heading or subheading that speaks of recommending. */
  static List<String> in(String heading, String text) {
    List<String> found = new ArrayList<>();
    boolean recommends = isHeading(heading);
    for (ReportText.Paragraph paragraph : ReportText.paragraphs(text)) {
      if (!paragraph.subheading().isEmpty()) {
        recommends = isHeading(paragraph.subheading());
      } else if (isBareHeading(paragraph.body())) {
        recommends = isHeading(paragraph.body());
        continue;
      }
      if (recommends) {
        paragraph
            .body()
            .lines()
            .map(line -> BULLET.matcher(line.strip()).replaceFirst(""))
            .filter(
                line ->
                    !line.isEmpty()
                        && !line.equals(Value.Erased.MARKER)
                        && !line.contains(RestrictedWords.MARKER)
                        && !NOTHING.matcher(line).matches())
            .forEach(found::add);
      }
    }
    return found;
  }

  static boolean isHeading(String heading) {
    return heading.toLowerCase(Locale.ROOT).contains("recommend");
  }

  /** Writers often leave a blank line after a subheading. */
  private static boolean isBareHeading(String paragraph) {
    return !paragraph.contains("\n") && ReportText.subheading(paragraph).equals(paragraph);
  }
}
