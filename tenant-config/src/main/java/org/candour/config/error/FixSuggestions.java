package org.candour.config.error;

/**
 * The suggested fix for each kind of error. A fix says what to write rather than describing the
 * syntax.
 */
final class FixSuggestions {
  private FixSuggestions() {}

  static String of(FrameworkError d) {
    String a = FrameworkErrorMessages.truncate(d.argument(0));
    String b = FrameworkErrorMessages.truncate(d.argument(1));
    String near = d.argument(2);
    return switch (d.kind()) {
      case TOO_LARGE -> "Leave out what is not policy.";
      case OTHER_FILE -> NonTextFormat.of(d).suggestedFix();
      case NOT_TEXT -> "Save it as UTF-8 (in Notepad: “Save as”, “Encoding”), and send it again.";
      case NOT_YAML -> SyntaxErrorKind.of(d).suggestedFix(d);
      case CUT_BY_COMMA -> "Put the whole text that has the comma in quotation marks.";
      case LOST_SIGN -> "Write the word again.";
      case OLD_WINDOWS ->
          "Look whether £ signs, accents and quotation marks are right. Save it as UTF-8 next"
              + " time.";
      case GARBLED -> "Write it so in your document, if that is right.";
      case COLON_TAKEN ->
          "If so, put it in quotation marks. If not, give each key a line of its own.";
      case BROKEN_LINES ->
          "Look whether the texts are whole. Next time send the document as a file, not as the text"
              + " of a mail.";
      case CUT_BY_NOTE ->
          "If it belongs to the text, put all of it in quotation marks. If not, write a blank"
              + " behind #.";
      case EMPTY -> "Begin with “partnership”, “name” and “version”.";
      case SEVERAL_DOCUMENTS -> "Keep one document in one file, and take out the line “---”.";
      case TOO_DEEP -> "Write it flatter.";
      case TOO_MANY -> "Make two of it, or leave out what is not policy.";
      case TOO_MANY_IN_ALL -> "Leave out what is not policy.";
      case KEY_TOO_LONG -> "Use a shorter one. If it is a text, put it in quotation marks.";
      case BAD_SIGN -> "Write it again by hand.";
      case ALIAS -> "Write it out where it is used. If it is a text, put it in quotation marks.";
      case TAG -> "Leave it out. If it is a text, put it in quotation marks.";
      case KEY_TWICE ->
          "Keep one of them. If this belongs to another part, it has lost its indentation: begin it"
              + " further in than that part.";
      case KEY_NOT_TEXT -> "Use words as a key. If this is a text, put it in quotation marks.";
      case UNKNOWN_KEY -> key(d);
      case NOT_ONE_OF -> didYouMean(d, near, "Write one of these words.");
      case NOT_AN_ANSWER -> didYouMean(d, near, "Take one of the answers of that question.");
      case NO_ANSWER_TO_IT -> "Write an answer that it takes, or “not known”.";
      case ANSWER_NOT_SAID -> "Add “is” and the answer.";
      case NO_SUCH_DAY -> "Write a day that the calendar has.";
      case OWNER_NOT_SAID -> "Add “who”, and the id of a post, a body or an agency.";
      case NEVER_HOLDS -> "Take one of the conditions out, or join them by “any of”.";
      case OTHER_PARTNERSHIP -> "Give it to the partnership it is for, or change “partnership”.";
      case ONLY_TEXT ->
          "Write “rule: "
              + a
              + "” at the step, limit or body that it is about, or give it the level “inform”.";
      case CLOCKS_CLASH -> "Confirm which of them governs, or shorten the one that comes first.";
      case LADDER_ENDS_OPEN -> "End it with somebody who settles every case.";
      case RUNG_REPEATS -> "Keep one of them, or say in which cases each is meant.";
      case NAMED_BY_WORDS -> "Write “" + d.argument(1) + "”, so that it has one name.";
      case SAME_NAME -> "Give one of them a name of its own, or make them one.";
      case REVIEW_DAY_PASSED -> "Review it and set the next day, or confirm that it still holds.";
      case NOTHING_FOLLOWS -> "Add a step that comes after it, or “counts as”.";
      case NEVER_ASKED -> "Ask for it with the referral or at a step.";
      case NEVER_TABLED -> "Name a month in which it meets.";
      case MISSING -> "Add “" + a + "”.";
      case NO_PARTS -> "Add what belongs to it, or leave it out.";
      case WRONG_SHAPE -> shape(d);
      case BAD_VALUE -> "Write " + (near.isEmpty() ? b : "“" + near + "”") + ".";
      case DANGLING ->
          didYouMean(
              d,
              near,
              d.argument(4).isEmpty()
                  ? "Add it, or name one that is there."
                  : "Name one of these: " + d.argument(4) + ". Or add it.");
      case NAME_TWICE -> "Give one of them another id.";
      case SETS_NOTHING_ASIDE -> "Give it the level “" + a + "”, or leave “set aside by” out.";
      case RULE_TWICE -> "Say it once, and name only its id in the other place.";
      case QUORUM_NOT_SAID -> "Write its quorum, or “quorum: not set”.";
      case NOBODY_OWNS -> "Name a post, a body or an agency that can.";
      case UNREACHABLE -> "Change its “after”, so that one case can come to all that stands there.";
      case QUORUM_OUT_OF_REACH -> "Add a seat, or ask for less.";
      case NEVER_CARRIED -> "Give more seats a vote or a weight, or ask for less.";
      case NOBODY_MAY_SIT -> "Name a post of the agency whose seat it is.";
      case EMPTY_WINDOW -> "Let it close on the day it opens, or later.";
      case ANCHOR_NEVER_GIVES -> "Count it from a date, or from an earlier step.";
      case NOT_TOGETHER -> "Take “" + a + "” out, or change “" + b + "”.";
      case TARGET_TOO_LATE -> "Aim for the last day of the limit, or sooner.";
      case NEVER_NEEDED -> "Let each give more than the one before.";
      case AND_MORE -> "Mend these first.";
    };
  }

  /** Suggests a fix for an unknown key. */
  private static String key(FrameworkError d) {
    if (!d.argument(4).isEmpty()) {
      return d.argument(4);
    }
    if (!d.argument(1).isEmpty()) {
      return didYouMean(d, d.argument(1), "");
    }
    if (!d.argument(2).isEmpty()) {
      return "Write “" + d.argument(2) + "” for this.";
    }
    return d.argument(3).isEmpty()
        ? "Take one of those that the reference page lists here, or leave it out."
        : "These may stand here too: “" + d.argument(3) + "”. Or leave it out.";
  }

  private static String shape(FrameworkError d) {
    if (d.argument(1).equals("text")) {
      return "Write one text here.";
    }
    return d.argument(2).isEmpty()
        ? "Write its parts below it, each as “key: text” on a line of its own."
        : "Write its parts: { " + d.argument(2) + ": ... }.";
  }

  /**
   * Suggests the nearest match, with a specific hint if the only difference is the look-alike
   * dashes that Word inserts.
   */
  private static String didYouMean(FrameworkError d, String near, String otherwise) {
    boolean hyphens =
        d.arguments().stream()
            .anyMatch(
                written ->
                    !written.equals(near)
                        && written.replaceAll("\\p{Pd}|\\u2212", "-").equals(near));
    if (hyphens && !near.isEmpty()) {
      return "Type its hyphens again: those that are there only look the same.";
    }
    return near.isEmpty() ? otherwise : "Did you mean “" + near + "”?";
  }
}
