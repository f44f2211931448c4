package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.late.MissedMeetings;
import org.candour.domain.pathway.TaskNames;

/**
 * Gives the same words to what different releases word differently, so that a frozen report is not
 * said to be out of date when only the wording has changed. They are compared, and never printed in
 * the report.
 */
final class ComparableWording {
  private static final Pattern QUOTED = Pattern.compile("(?:The task )?“(.+)”");
  private static final Pattern OWNER = Pattern.compile("Owner: (.+)\\.");
  private static final Pattern TO_DO = Pattern.compile("(?<=To do: )[^(]+(?= \\()");
  private static final Pattern REFERRAL = Pattern.compile("“([^“”]+)” referral");
  private static final Pattern DECIDER =
      Pattern.compile("This is for .+? to decide\\.|For the board\\.");
  private static final Pattern RULE_SET_ASIDE =
      Pattern.compile(
          "(?s)^The rules? says?: “.*?”(?: (?:It was|They were) set aside for the task “(.+)”\\.)?$");

  private ComparableWording() {}

  static List<String> ofRow(List<String> cells) {
    return withMeeting(cells).stream()
        .map(cell -> cell.replace("Outstanding at the decision: ", ""))
        // Releases up to 1.3.0 gave neither a decision's owner nor the rule that was set aside.
        .map(cell -> DECIDER.matcher(cell).replaceAll("").strip())
        .map(cell -> RULE_SET_ASIDE.matcher(cell).replaceAll("$1"))
        .map(cell -> of(withInstructions(asChallenge(cell))))
        .toList();
  }

  static String of(String text) {
    return REFERRAL
        .matcher(asChallenge(text))
        .replaceAll(name -> Matcher.quoteReplacement(PolicyWords.referralNamed(name.group(1))))
        .replaceAll("The only ([^.]+?) was not ", "0 of 1 $1 was ")
        .replaceAll("The only ([^.]+?) did not reach ", "0 of 1 $1 reached ")
        .replaceAll("^(This paper asks|For) .+ (to|to decide)$", "$1 its deciders $2")
        .replace("The only ", "1 of 1 ")
        .replace("Your policy sets no quorum", "The partnership’s policy sets no quorum")
        .replaceAll("Of (\\d+ agency returns?) that came in or fell due, (\\d+) ", "$2 of $1 ")
        .replace(ReviewLists.RECOMMENDED + "\n", "")
        .replaceAll("(?m)^Recommendation: ", "")
        // Release 1.1.0 worded a plan with no completed action differently.
        .replaceAll("We agreed (?=\\d+ action)", "We have completed 0 of ")
        // Earlier releases gave a plan's progress no date, and it moves until the period ends.
        .replaceAll("By \\d+ \\p{L}+ \\d{4}, we had completed ", "We have completed ");
  }

  /** Releases up to 1.3.0 did not say whether a review was challenged or sent back. */
  private static String asChallenge(String text) {
    return text.replaceAll("been (challenged or )?sent back", "been challenged");
  }

  /** Releases up to 1.3.0 named more tasks as if they had been done. */
  private static String withInstructions(String cell) {
    Matcher quoted = QUOTED.matcher(cell);
    return TO_DO
        .matcher(TaskNames.of(quoted.matches() ? quoted.group(1) : cell))
        .replaceAll(task -> Matcher.quoteReplacement(TaskNames.of(task.group())));
  }

  /** Releases up to 1.3.0 quoted the task of meeting, and named its group two cells later. */
  private static List<String> withMeeting(List<String> cells) {
    List<String> worded = new ArrayList<>(cells);
    for (int index = 0; index + 2 < cells.size(); index++) {
      Matcher task = QUOTED.matcher(cells.get(index));
      Matcher owner = OWNER.matcher(cells.get(index + 2));
      Optional<MissedMeetings> missed =
          task.matches() ? MissedMeetings.named(task.group(1)) : Optional.empty();
      if (missed.isPresent() && owner.matches()) {
        worded.set(index, MissedMeetings.subject(owner.group(1)));
        worded.set(index + 2, missed.get().sentence());
      }
    }
    return worded;
  }
}
