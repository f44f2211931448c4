package org.candour.deploy.simulation;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.Measure;

/** A way in which a headline states a figure, which is the sum of these measures. */
record Phrase(Pattern pattern, List<Measure> measures) {
  private static final String MET = " [^.\\d]*(reviews?|referrals?) [\\w ]*(on time|within \\d)";

  static final Phrase ON_TIME = of("# of \\d+" + MET, Measure.ON_TIME);

  static final List<Phrase> ALL =
      List.of(
          of("# referrals? received", Measure.REFERRALS),
          of("# cases? passed to another area", Measure.PASSED_ON),
          of("# reviews? led by another area", Measure.CONTRIBUTIONS),
          of("received # referral", Measure.REFERRALS),
          of("and closed #", Measure.CLOSED),
          of("# referrals? (was|were) still open", Measure.OPEN),
          of("We held # rapid reviews?([,.]|$)", Measure.DECISIONS),
          of("# decisions? made", Measure.DECISIONS),
          ON_TIME,
          of("of #" + MET, Measure.ON_TIME, Measure.LATE),
          of("and dropped #", Measure.ACTIONS_NOT_COMPLETED),
          of("# referrals? considered late", Measure.LATE),
          of("missed its own limit in #", Measure.LATE),
          of("# (full )?reviews? (\\w+ )?(under way|past)", Measure.REVIEWS_UNDER_WAY),
          of("We published #", Measure.REVIEWS_PUBLISHED),
          of("We concluded #", Measure.REVIEWS_CONCLUDED),
          of("We completed (?:all )?#", Measure.ACTIONS_COMPLETED),
          of("# of \\d+ (actions? )?\\w+ completed", Measure.ACTIONS_COMPLETED),
          of(
              "of # actions? \\w+ (overdue|completed)",
              Measure.ACTIONS_COMPLETED,
              Measure.ACTIONS_NOT_COMPLETED,
              Measure.ACTIONS_OPEN,
              Measure.ACTIONS_OVERDUE),
          of("(?<!of )#( of \\d+)? actions? (\\w+ )?overdue", Measure.ACTIONS_OVERDUE),
          of("# overdue action", Measure.ACTIONS_OVERDUE),
          of("# actions? we checked", Measure.IMPACT_CHECKED));

  private static Phrase of(String words, Measure... measures) {
    return new Phrase(
        Pattern.compile(words.replace("#", "\\b(\\d+|[Nn]o|the only)\\b")), List.of(measures));
  }

  Stream<String> numbersIn(String text) {
    return pattern
        .matcher(text)
        .results()
        .map(found -> found.group(1).replaceFirst("[Nn]o", "0").replace("the only", "1"));
  }
}
