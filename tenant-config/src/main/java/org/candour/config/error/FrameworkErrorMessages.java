package org.candour.config.error;

/** The message for each kind of error. The suggested fixes are in {@link FixSuggestions}. */
final class FrameworkErrorMessages {
  private static final int MAX_ARGUMENT_LENGTH = 300;

  private FrameworkErrorMessages() {}

  static String message(FrameworkError d) {
    String a = truncate(d.argument(0));
    String b = truncate(d.argument(1));
    String c = truncate(d.argument(2));
    return switch (d.kind()) {
      case TOO_LARGE -> "The document has " + a + " bytes. The most is " + b + ".";
      case OTHER_FILE -> "This is " + NonTextFormat.of(d).displayName() + ", not plain text.";
      case NOT_TEXT -> "From this line on the document is no text.";
      case NOT_YAML -> SyntaxErrorKind.of(d).message(d);
      case CUT_BY_COMMA ->
          "Within { } a comma ends a text, so that “" + a + "” is taken for a key without a value.";
      case LOST_SIGN -> "A letter was lost here by an earlier save: “" + a + "”.";
      case OLD_WINDOWS ->
          "This was saved as text of older Windows programs (“ANSI”), and read as that.";
      case GARBLED -> "An earlier save has garbled “" + a + "”. It is read as “" + b + "”.";
      case COLON_TAKEN -> "All of this is taken for one text, though it has a colon: “" + a + "”.";
      case BROKEN_LINES ->
          "A mail program seems to have broken lines, from this one on. Each is read as more of the"
              + " text above.";
      case CUT_BY_NOTE ->
          "The text ends with “"
              + a
              + "”. “"
              + b
              + "” is taken for a note, since a blank and # begin one.";
      case EMPTY -> "The document is empty.";
      case SEVERAL_DOCUMENTS -> "There is a second document after this one.";
      case TOO_DEEP -> "This is nested more than " + a + " levels deep.";
      case TOO_MANY -> "There are more than " + a + " parts in one place.";
      case TOO_MANY_IN_ALL -> "The document has more than " + a + " parts in all.";
      case KEY_TOO_LONG -> "A key is longer than " + a + " letters.";
      case BAD_SIGN -> "There is a sign in this text that cannot be shown or kept.";
      case ALIAS -> "This refers to an anchor.";
      case TAG -> "“" + a + "” is a YAML tag.";
      case KEY_TWICE -> "“" + a + "” is here twice. It is already on line " + b + ".";
      case KEY_NOT_TEXT -> "A key is not plain text.";
      case UNKNOWN_KEY -> "“" + a + "” is not known here.";
      case MISSING -> "“" + a + "” is missing.";
      case NO_PARTS -> "“" + a + "” has nothing in it.";
      case WRONG_SHAPE -> "This is " + a + ", not " + b + ".";
      case BAD_VALUE -> "“" + a + "” is not " + b + ".";
      case NOT_ONE_OF -> "“" + a + "” is not one of: " + b + ".";
      case DANGLING ->
          "There is no "
              + a
              + " “"
              + b
              + "”"
              + (d.argument(3).isEmpty() ? "." : ": that is " + d.argument(3) + ".");
      case NAME_TWICE -> "“" + a + "” names both " + b + " and " + c + ".";
      case SETS_NOTHING_ASIDE ->
          "It is said who may set this rule aside, and it does not give way to a reason.";
      case RULE_TWICE -> "Rule " + a + " says something else on line " + b + ".";
      case QUORUM_NOT_SAID -> "Nothing is said about the quorum of “" + a + "”.";
      case OWNER_NOT_SAID -> "Nobody owns this: it does not say who.";
      case NO_SUCH_DAY -> "There is no such day as “" + a + "”.";
      case NOT_AN_ANSWER -> "“" + a + "” is not one of: " + b + ".";
      case NO_ANSWER_TO_IT -> "“" + a + "” is no answer to “" + b + "”.";
      case ANSWER_NOT_SAID ->
          "“" + a + "” takes other answers than yes or no, and this does not say which is meant.";
      case NEVER_HOLDS -> "No case can be like this: " + a + ".";
      case OTHER_PARTNERSHIP ->
          "This is the framework of “" + a + "”, and it is given for “" + b + "”.";
      case ONLY_TEXT ->
          "Rule "
              + a
              + " is to refuse or to warn, and nothing here is bound to it: nobody is held to it.";
      case CLOCKS_CLASH -> "Two clocks of “" + a + "” do not fit: " + b + ".";
      case LADDER_ENDS_OPEN ->
          "“" + a + "” may end with nobody to settle the disagreement: " + b + ".";
      case RUNG_REPEATS -> "“" + a + "” comes to " + b + " twice.";
      case SAME_NAME -> "“" + a + "” is what both " + b + " and " + c + " are called.";
      case NAMED_BY_WORDS ->
          "“" + a + "” is named by its words here, and is “" + b + "” in this framework.";
      case REVIEW_DAY_PASSED -> "The framework was to be reviewed by " + a + ", which has passed.";
      case NOTHING_FOLLOWS ->
          "Nothing follows from “"
              + a
              + "” and it does not say what it counts as, though other options of “"
              + b
              + "” do.";
      case NEVER_ASKED -> "Nothing asks for “" + a + "”, yet " + b + " turns on it.";
      case NEVER_TABLED ->
          "“" + a + "” is only for " + b + ", and “" + c + "” meets in other months.";
      case NOBODY_OWNS -> "Nobody can own this: " + a + ".";
      case UNREACHABLE -> "“" + a + "” can never begin: " + b + ".";
      case QUORUM_OUT_OF_REACH -> "No seats of “" + a + "” can meet this quorum: " + b + ".";
      case NEVER_CARRIED -> "No votes of “" + a + "” can carry anything: " + b + ".";
      case NOBODY_MAY_SIT ->
          "Nobody may take the seat “" + a + "” of “" + b + "”: its posts are other agencies'.";
      case EMPTY_WINDOW -> "The window closes before it opens: " + a + ".";
      case ANCHOR_NEVER_GIVES -> "This can never be counted: " + a + ".";
      case NOT_TOGETHER -> "“" + a + "” and “" + b + "” cannot stand together.";
      case TARGET_TOO_LATE -> "The target (" + a + ") comes after the limit (" + b + ").";
      case NEVER_NEEDED -> "Nobody ever has to ask " + a + ": those before may give as much.";
      case AND_MORE -> "There are more defects than the " + a + " listed.";
    };
  }

  /** Truncates quoted input to keep messages short. */
  static String truncate(String text) {
    return text.length() <= MAX_ARGUMENT_LENGTH
        ? text
        : text.substring(0, MAX_ARGUMENT_LENGTH) + "…";
  }
}
