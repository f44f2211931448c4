package org.candour.domain.time;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites a time that is given in words, such as "quarter to three", in figures. */
final class SpokenTime {
  private static final List<String> UNITS =
      List.of(
          "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven",
          "twelve");
  private static final List<String> TENS = List.of("twenty", "thirty", "forty", "fifty");

  private static final String UNIT = String.join("|", UNITS);
  private static final String MINUTES =
      "(?:" + String.join("|", TENS) + ")(?:[ -]five)?|five|ten|fifteen";
  private static final String HOUR =
      "(?<hour>(?:(?:12|twelve) ?)?(?:noon|mid-?day|midnight)|" + UNIT + "|1[0-2]|[1-9])";

  /** Minutes in figures cannot come before "to", because "10 to 11" is a range. */
  private static final Pattern SPOKEN =
      Pattern.compile(
          "(?:(?:a )?(?<offset>half|quarter|"
              + MINUTES
              + "|[0-5]?\\d(?= (?:min|past)))(?: min(?:ute)?s)?[ -](?<way>past|to)[ -]|(?<half>half ))?"
              + HOUR
              + "(?:[ -](?<minutes>"
              + MINUTES
              + "))?(?![\\d]|[:.]\\d|(?![ap]m\\b)[a-z])");

  private SpokenTime() {}

  /** Returns the text with any such time at its start replaced. */
  static String inFigures(String text) {
    Matcher spoken = SPOKEN.matcher(text);
    if (!spoken.lookingAt() || spoken.group().chars().allMatch(Character::isDigit)) {
      return text;
    }
    String named = spoken.group("hour");
    int minutes = spoken.group("half") != null ? 30 : 0;
    if (spoken.group("offset") != null) {
      minutes = number(spoken.group("offset")) * (spoken.group("way").equals("to") ? -1 : 1);
    } else if (spoken.group("minutes") != null) {
      minutes = number(spoken.group("minutes"));
    }

    String rest = text.substring(spoken.end());
    if (named.matches(".*(noon|day|night)")) {
      int ofDay = Math.floorMod((named.endsWith("night") ? 0 : 12 * 60) + minutes, 24 * 60);
      return String.format(Locale.UK, "%02d:%02d", ofDay / 60, ofDay % 60) + rest;
    }
    if (minutes == 0) {
      return number(named) + rest;
    }
    int hour = minutes > 0 ? number(named) : Math.floorMod(number(named) - 2, 12) + 1;
    return String.format(Locale.UK, "%d:%02d", hour, Math.floorMod(minutes, 60)) + rest;
  }

  private static int number(String words) {
    int sum = 0;
    for (String word : words.split("[ -]", -1)) {
      sum +=
          switch (word) {
            case "half" -> 30;
            case "quarter", "fifteen" -> 15;
            default -> cardinal(word);
          };
    }
    return sum;
  }

  private static int cardinal(String word) {
    if (TENS.contains(word)) {
      return 20 + 10 * TENS.indexOf(word);
    }
    return UNITS.contains(word) ? UNITS.indexOf(word) + 1 : Integer.parseInt(word);
  }
}
