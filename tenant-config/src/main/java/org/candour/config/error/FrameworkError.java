package org.candour.config.error;

import java.util.List;

/**
 * A validation error or warning in a framework. {@link FrameworkErrorMessages} and {@link
 * FixSuggestions} produce its message and suggested fix.
 *
 * @param arguments the message arguments, in the order that the kind's message uses them
 */
public record FrameworkError(SourceLocation location, Kind kind, List<String> arguments) {
  public FrameworkError {
    arguments = List.copyOf(arguments);
  }

  /** Returns the error message, as a sentence. */
  public String message() {
    return FrameworkErrorMessages.message(this);
  }

  /** Returns the suggested fix, as a sentence. */
  public String suggestedFix() {
    return FixSuggestions.of(this);
  }

  /** Returns the location, message and fix on one line, for a log or a list. */
  public String describe() {
    String path = location.path().isEmpty() ? "" : location.path() + ": ";
    return "line "
        + location.line()
        + ", column "
        + location.column()
        + ": "
        + path
        + message()
        + " "
        + suggestedFix();
  }

  /** Returns whether this is a YAML syntax error with the given cause. */
  public boolean is(SyntaxErrorKind why) {
    return kind == Kind.NOT_YAML && argument(0).equals(why.name());
  }

  /** Returns a message argument, or an empty string if there is none at that index. */
  String argument(int index) {
    return index < arguments.size() ? arguments.get(index) : "";
  }

  /**
   * Returns whether a draft that has this cannot be sent for approval. A gap is an error in a
   * draft, but only a warning in a published policy, which must still load.
   */
  public boolean stopsSending() {
    return !isWarning() || kind == Kind.GAP;
  }

  /** Returns whether a framework that has this can still be loaded. */
  public boolean isWarning() {
    return kind.sort == Category.WARNING;
  }

  /** The category of an error. */
  public enum Category {
    /** The bytes cannot be parsed into a document. */
    TEXT,
    /**
     * The keys, value types or enumerated values are wrong. The published schema also detects
     * these.
     */
    STRUCTURE,
    /** A semantic error, which a schema cannot detect. */
    MEANING,
    /** Suspicious, but possibly intended. */
    WARNING
  }

  /** The kinds of error and warning. */
  public enum Kind {
    TOO_LARGE(Category.TEXT),
    OTHER_FILE(Category.TEXT),
    NOT_TEXT(Category.TEXT),
    NOT_YAML(Category.TEXT),
    EMPTY(Category.TEXT),
    SEVERAL_DOCUMENTS(Category.TEXT),
    TOO_DEEP(Category.TEXT),
    TOO_MANY(Category.TEXT),
    TOO_MANY_IN_ALL(Category.TEXT),
    KEY_TOO_LONG(Category.TEXT),
    BAD_SIGN(Category.TEXT),
    ALIAS(Category.TEXT),
    TAG(Category.TEXT),
    KEY_TWICE(Category.TEXT),
    KEY_NOT_TEXT(Category.TEXT),
    CUT_BY_COMMA(Category.TEXT),
    LOST_SIGN(Category.TEXT),
    GARBLED(Category.TEXT),
    BROKEN_LINES(Category.TEXT),
    MISSPELT(Category.TEXT),
    UNKNOWN_KEY(Category.STRUCTURE),
    MISSING(Category.STRUCTURE),
    NO_PARTS(Category.STRUCTURE),
    WRONG_SHAPE(Category.STRUCTURE),
    BAD_VALUE(Category.STRUCTURE),
    NOT_ONE_OF(Category.STRUCTURE),
    QUORUM_NOT_SAID(Category.STRUCTURE),
    OWNER_NOT_SAID(Category.STRUCTURE),
    NO_SUCH_DAY(Category.MEANING),
    NOT_AN_ANSWER(Category.MEANING),
    NO_ANSWER_TO_IT(Category.MEANING),
    ANSWER_NOT_SAID(Category.MEANING),
    DANGLING(Category.MEANING),
    NAME_TWICE(Category.MEANING),
    RULE_TWICE(Category.MEANING),
    SETS_NOTHING_ASIDE(Category.MEANING),
    NOBODY_OWNS(Category.MEANING),
    UNREACHABLE(Category.MEANING),
    NEVER_HOLDS(Category.MEANING),
    QUORUM_OUT_OF_REACH(Category.MEANING),
    NEVER_CARRIED(Category.MEANING),
    NOBODY_MAY_SIT(Category.MEANING),
    EMPTY_WINDOW(Category.MEANING),
    ANCHOR_NEVER_GIVES(Category.MEANING),
    NOT_TOGETHER(Category.MEANING),
    TARGET_TOO_LATE(Category.MEANING),
    NEVER_NEEDED(Category.MEANING),
    CANNOT_START(Category.MEANING),
    CANNOT_CARRY_DECISION(Category.MEANING),
    WRONG_MEANING(Category.MEANING),
    MEANING_TWICE(Category.MEANING),
    OTHER_PARTNERSHIP(Category.MEANING),
    CUT_BY_NOTE(Category.WARNING),
    CLOCKS_CLASH(Category.WARNING),
    LADDER_ENDS_OPEN(Category.WARNING),
    RUNG_REPEATS(Category.WARNING),
    SAME_NAME(Category.WARNING),
    NAMED_BY_WORDS(Category.WARNING),
    REVIEW_DAY_PASSED(Category.WARNING),
    GAP(Category.WARNING),
    DROPPED_WHEN_CLOSED(Category.WARNING),
    NEVER_ASKED(Category.WARNING),
    REFERRER_DECIDES(Category.WARNING),
    NEVER_TABLED(Category.WARNING),
    NO_KIND_OF_REVIEW(Category.WARNING),
    NO_MEANING(Category.WARNING),
    ONLY_TEXT(Category.WARNING),
    SHOWS_NOTHING(Category.WARNING),
    NOT_REPORTED(Category.WARNING),
    AND_MORE(Category.MEANING);

    private final Category sort;

    Kind(Category sort) {
      this.sort = sort;
    }

    public Category sort() {
      return sort;
    }
  }
}
