package org.candour.application.cases.papers;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;

/**
 * What one agency sent when it was asked for a return.
 *
 * @param agency its id
 * @param response the label of the response that it chose; empty if it chose none
 * @param day when it replied or, if it did not, when it was asked; empty if that is not recorded
 * @param sequence the entry that holds its return
 */
public record AgencyReply(
    String agency,
    String name,
    Kind kind,
    String response,
    Optional<LocalDate> day,
    Optional<Long> sequence) {

  /** The form that a reply took. */
  public enum Kind {
    ANSWERS,
    ONLY_A_FILE,
    NIL_RETURN,
    /** Who the review is about has changed, and the agency has yet to search again. */
    UNCONFIRMED_NIL_RETURN,
    /** It sent a nil return, and has since replied that it holds information. */
    FOUND_LATER,
    NOTHING
  }

  public boolean isNil() {
    return kind == Kind.NIL_RETURN || kind == Kind.UNCONFIRMED_NIL_RETURN;
  }

  public boolean isFoundLater() {
    return kind == Kind.FOUND_LATER;
  }

  /** Returns the note for the margin, such as "Return, 14 Jan 2027" or "Asked 4 Jan 2027". */
  public String note() {
    Optional<String> date = day.map(LondonTime::formatShort);
    return switch (kind) {
      case ANSWERS, ONLY_A_FILE -> "Return" + date.map(", "::concat).orElse("");
      case NIL_RETURN, UNCONFIRMED_NIL_RETURN -> date.orElse("");
      case FOUND_LATER -> "Nil return" + date.map(", "::concat).orElse("");
      case NOTHING -> date.map("Asked "::concat).orElse("");
    };
  }

  /** Says what it had sent by a day, for a paper that quotes none of its words. */
  public String sentence(LocalDate by) {
    return switch (kind) {
      case ANSWERS -> "Sent a return.";
      case ONLY_A_FILE -> "Replied with a document, which is not reproduced here.";
      case NIL_RETURN ->
          response.isEmpty() || response.equalsIgnoreCase(AgencyReturn.Status.NIL_RETURN.label())
              ? "Sent a nil return."
              : "Replied “" + response + "”.";
      case UNCONFIRMED_NIL_RETURN -> "Sent a nil return, which is unconfirmed.";
      case FOUND_LATER -> AgencyReturn.FOUND_LATER + ".";
      case NOTHING -> "No return had been received by " + LondonTime.format(by) + ".";
    };
  }
}
