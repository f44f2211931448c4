package org.candour.engine.contacts;

import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.engine.validation.Journal;

/**
 * Whether a member of the family is suspected of causing the harm. It is an allegation, so it is
 * only ever what someone answered in this case, and only those who handle contact can read it.
 */
public enum Suspicion {
  UNANSWERED,
  YES,
  NO,
  NOT_KNOWN,
  /** It may have been yes, so it stops letters until it is answered again. */
  ERASED;

  /** Returns the latest answer about a person among the entries given. */
  public static Suspicion of(Journal journal, String member) {
    return journal
        .active(ContactEvent.ContactDetailsRecorded.class)
        .filter(recorded -> recorded.member().equals(member))
        .flatMap(recorded -> Stream.ofNullable(recorded.answers().get(ContactFields.SUSPECTED)))
        .reduce((earlier, later) -> later)
        .map(answer -> of(answer.open()))
        .orElse(UNANSWERED);
  }

  private static Suspicion of(Value answer) {
    if (answer instanceof Value.Erased) {
      return ERASED;
    }
    if (answer instanceof Value.NotKnown) {
      return NOT_KNOWN;
    }
    return answer.equals(new Value.YesNo(false)) ? NO : YES;
  }

  public boolean stopsLetters() {
    return this == YES || this == ERASED;
  }
}
