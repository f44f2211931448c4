package org.candour.config.defect;

import java.util.List;

/**
 * A validation error or warning in a framework. {@link Wording} and {@link Mending} produce its
 * message and suggested fix.
 *
 * @param arguments the message arguments, in the order that the kind's message uses them
 */
public record Defect(Place place, Kind kind, List<String> arguments) {
  public Defect {
    arguments = List.copyOf(arguments);
  }

  /** Returns the error message, as a sentence. */
  public String says() {
    return Wording.says(this);
  }

  /** Returns the suggested fix, as a sentence. */
  public String mend() {
    return Mending.of(this);
  }

  /** Returns the location, message and fix on one line, for a log or a list. */
  public String words() {
    String path = place.path().isEmpty() ? "" : place.path() + ": ";
    return "line "
        + place.line()
        + ", column "
        + place.column()
        + ": "
        + path
        + says()
        + " "
        + mend();
  }

  /** Returns whether this is a YAML syntax error with the given cause. */
  public boolean is(Unreadable why) {
    return kind == Kind.NOT_YAML && argument(0).equals(why.name());
  }

  /** Returns a message argument, or an empty string if there is none at that index. */
  String argument(int index) {
    return index < arguments.size() ? arguments.get(index) : "";
  }

  /** Returns whether this is only a warning. A framework with warnings can still be published. */
  public boolean isWarning() {
    return kind.sort == Sort.WARNING;
  }

  /** The category of an error. */
  public enum Sort {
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
    TOO_LARGE(Sort.TEXT),
    OTHER_FILE(Sort.TEXT),
    NOT_TEXT(Sort.TEXT),
    NOT_YAML(Sort.TEXT),
    EMPTY(Sort.TEXT),
    SEVERAL_DOCUMENTS(Sort.TEXT),
    TOO_DEEP(Sort.TEXT),
    TOO_MANY(Sort.TEXT),
    TOO_MANY_IN_ALL(Sort.TEXT),
    KEY_TOO_LONG(Sort.TEXT),
    BAD_SIGN(Sort.TEXT),
    ALIAS(Sort.TEXT),
    TAG(Sort.TEXT),
    KEY_TWICE(Sort.TEXT),
    KEY_NOT_TEXT(Sort.TEXT),
    CUT_BY_COMMA(Sort.TEXT),
    LOST_SIGN(Sort.TEXT),
    UNKNOWN_KEY(Sort.STRUCTURE),
    MISSING(Sort.STRUCTURE),
    NO_PARTS(Sort.STRUCTURE),
    WRONG_SHAPE(Sort.STRUCTURE),
    BAD_VALUE(Sort.STRUCTURE),
    NOT_ONE_OF(Sort.STRUCTURE),
    QUORUM_NOT_SAID(Sort.STRUCTURE),
    OWNER_NOT_SAID(Sort.STRUCTURE),
    NO_SUCH_DAY(Sort.MEANING),
    NOT_AN_ANSWER(Sort.MEANING),
    NO_ANSWER_TO_IT(Sort.MEANING),
    ANSWER_NOT_SAID(Sort.MEANING),
    DANGLING(Sort.MEANING),
    NAME_TWICE(Sort.MEANING),
    RULE_TWICE(Sort.MEANING),
    SETS_NOTHING_ASIDE(Sort.MEANING),
    NOBODY_OWNS(Sort.MEANING),
    UNREACHABLE(Sort.MEANING),
    NEVER_HOLDS(Sort.MEANING),
    QUORUM_OUT_OF_REACH(Sort.MEANING),
    NEVER_CARRIED(Sort.MEANING),
    NOBODY_MAY_SIT(Sort.MEANING),
    EMPTY_WINDOW(Sort.MEANING),
    ANCHOR_NEVER_GIVES(Sort.MEANING),
    NOT_TOGETHER(Sort.MEANING),
    TARGET_TOO_LATE(Sort.MEANING),
    NEVER_NEEDED(Sort.MEANING),
    OTHER_PARTNERSHIP(Sort.MEANING),
    OLD_WINDOWS(Sort.WARNING),
    GARBLED(Sort.WARNING),
    COLON_TAKEN(Sort.WARNING),
    BROKEN_LINES(Sort.WARNING),
    CUT_BY_NOTE(Sort.WARNING),
    CLOCKS_CLASH(Sort.WARNING),
    LADDER_ENDS_OPEN(Sort.WARNING),
    RUNG_REPEATS(Sort.WARNING),
    SAME_NAME(Sort.WARNING),
    NAMED_BY_WORDS(Sort.WARNING),
    REVIEW_DAY_PASSED(Sort.WARNING),
    NOTHING_FOLLOWS(Sort.WARNING),
    NEVER_ASKED(Sort.WARNING),
    NEVER_TABLED(Sort.WARNING),
    ONLY_TEXT(Sort.WARNING),
    AND_MORE(Sort.MEANING);

    private final Sort sort;

    Kind(Sort sort) {
      this.sort = sort;
    }

    public Sort sort() {
      return sort;
    }
  }
}
