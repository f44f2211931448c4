package org.candour.deploy.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.journal.ActionPlanEvent;

/** A way in which a headline states a figure, with how the tally counts it. */
record Phrase(Pattern pattern, ToLongFunction<Reading> tallied) {
  static final List<Measure> EVERY_ACTION =
      List.of(
          Measure.ACTIONS_COMPLETED,
          Measure.ACTIONS_OPEN,
          Measure.ACTIONS_OVERDUE,
          Measure.ACTIONS_NOT_COMPLETED);

  private static final String MET = " [^.\\d]*(reviews?|referrals?) [\\w ]*(on time|within \\d)";

  static final List<Phrase> ALL =
      List.of(
          of("# referrals? received", Measure.REFERRALS),
          of("We passed # cases? to another area", Measure.PASSED_ON),
          of("# reviews? led by another area", Measure.CONTRIBUTIONS),
          of("received # referral", Measure.REFERRALS),
          of("and closed #", Measure.CLOSED),
          of("# referrals? (was|were) still open", Measure.OPEN),
          of("We held # rapid reviews?([,.]|$)", Measure.DECISIONS),
          of("# decisions? made", Measure.DECISIONS),
          of("# of \\d+" + MET, Measure.ON_TIME),
          of("of #" + MET, Measure.ON_TIME, Measure.LATE),
          of("and dropped #", Measure.ACTIONS_NOT_COMPLETED),
          of("and # (is|are) under way", Measure.REVIEWS_UNDER_WAY),
          of("# (full )?reviews? (\\w+ )?(under way|past)", Measure.REVIEWS_UNDER_WAY),
          of("We published #", Measure.REVIEWS_PUBLISHED),
          of("We concluded #", Measure.REVIEWS_CONCLUDED),
          of("We completed (?:all )?#(?! actions? from (?!this))", Measure.ACTIONS_COMPLETED),
          of("# of \\d+ (actions? )?\\w+ completed", Measure.ACTIONS_COMPLETED),
          of(
              "of # actions? \\w+ (overdue|completed)",
              Measure.ACTIONS_COMPLETED,
              Measure.ACTIONS_NOT_COMPLETED,
              Measure.ACTIONS_OPEN,
              Measure.ACTIONS_OVERDUE),
          of("(?<!of )#( of \\d+)? actions? (\\w+ )?overdue", Measure.ACTIONS_OVERDUE),
          of("# overdue action", Measure.ACTIONS_OVERDUE),
          of("# actions? we checked", Measure.IMPACT_CHECKED),
          of("We completed \\d+ of #", EVERY_ACTION.toArray(Measure[]::new)),
          of("# actions? (was|were) in progress", Measure.ACTIONS_OPEN),
          of("^# decisions?\\.?$", Measure.DECISIONS),
          of("^# referral missed its limit", Measure.LATE),
          reviews(
              "began the period with #",
              (reading, review) -> review.received.isBefore(reading.period().first()),
              Measure.OPEN,
              Measure.CLOSED),
          reviews(
              "# led to an? ",
              (reading, review) -> review.isStatutory(reading.period().last()),
              Measure.DECISIONS),
          reviews(
              "\\d{4}, # (rapid reviews?|[^.\\d]*referrals?) (was|were) overdue",
              (reading, review) -> review.isOverdueOn(reading.end()), Measure.OPEN),
          reviews(
              "of which # had missed the date",
              (reading, review) -> review.missedBy(reading.end()).isPresent(),
              Measure.REVIEWS_UNDER_WAY),
          reviews(
              "# ha(s|ve) since been withdrawn",
              (reading, review) -> review.isWithdrawn(),
              Measure.REVIEWS_PUBLISHED),
          reviews(
              "# published reports? \\w+ then withdrawn",
              (reading, review) -> !review.withdrawn.isAfter(reading.end()),
              Measure.REVIEWS_PUBLISHED),
          reviews(
              "# referrals? with no decision in the period",
              (reading, review) -> !reading.period().contains(review.decided),
              Measure.ON_TIME,
              Measure.LATE),
          reviews(
              "# decisions? without a time limit",
              (reading, review) -> review.limit.equals(TalliedReview.NEVER),
              Measure.DECISIONS),
          reviews(
              "# decisions? whose time limit was still running",
              (reading, review) ->
                  !review.limit.equals(TalliedReview.NEVER)
                      && review.measured().isAfter(reading.end()),
              Measure.DECISIONS),
          reviews(
              "# decisions? whose time limit was met or missed in another",
              (reading, review) -> review.measured().isBefore(reading.period().first()),
              Measure.DECISIONS),
          counting(
              "We (?:have published|also describe) # [^.]* since",
              reading -> reading.publishedSince().count()),
          counting(
              "# of (?:the )?\\d+ actions? we checked",
              reading ->
                  reading
                      .impacts()
                      .filter(ActionPlanEvent.ImpactChecked.Result.IMPROVED::equals)
                      .count()),
          counting(
              "# reports? (is|are) signed off, but not published",
              reading ->
                  reading
                      .everyReview()
                      .filter(review -> review.awaitsPublication(reading.end()))
                      .count()),
          counting("We agreed # actions? in", Reading::agreedBefore),
          counting(
              "decided not to act on #",
              reading ->
                  reading
                      .everyReview()
                      .flatMap(review -> review.declined.stream())
                      .filter(reading.period()::contains)
                      .count()),
          counting(
              "typically publishes # day",
              reading ->
                  Math.round(
                      reading
                          .median(Measure.REVIEWS_PUBLISHED, review -> review.published)
                          .orElse(0))));

  private static Phrase of(String words, Measure... measures) {
    return counting(words, reading -> reading.counted(measures).size());
  }

  private static Phrase reviews(
      String words, BiPredicate<Reading, TalliedReview> wanted, Measure... among) {
    return counting(
        words,
        reading -> reading.reviews(among).filter(review -> wanted.test(reading, review)).count());
  }

  /** The words are a regular expression in which # is the figure, and the first group. */
  static Phrase counting(String words, ToLongFunction<Reading> tallied) {
    return new Phrase(Pattern.compile(words.replace("#", "\\b(\\d+|[Nn]o|the only)\\b")), tallied);
  }

  /** Writes a share such as "both actions" as "2 of 2 actions". */
  static String inDigits(String text) {
    return text.replaceAll("[Tt]he only ([^.]+?) was not ", "0 of 1 $1 was ")
        .replaceAll("[Tt]he only ([^.]+?) did not reach ", "0 of 1 $1 reached ")
        .replaceAll(
            "[Tt]he only (?=[^.]+? (was (considered|completed)|reached the national) )", "1 of 1 ")
        .replaceAll("\\bboth (?=action|review|referral)", "2 of 2 ")
        .replaceAll("the only (?=action|review|referral)", "1 of 1 ")
        .replaceAll("\\ball (\\d+) ", "$1 of $1 ");
  }

  /** Checks each use of it in a text, and returns where the figures begin. */
  List<Integer> check(Reading reading, String text) {
    List<Integer> starts = new ArrayList<>();
    for (MatchResult found : pattern.matcher(text).results().toList()) {
      String number = found.group(1).replaceFirst("[Nn]o", "0").replace("the only", "1");
      Reading own = pattern.pattern().endsWith(MET) ? reading.ofTypeIn(found.group()) : reading;
      own.expectEqual("“" + found.group() + "”", number, tallied.applyAsLong(own));
      starts.add(found.start(1));
    }
    return starts;
  }
}
