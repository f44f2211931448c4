package org.candour.engine.reports;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.QuestionEvent.QuestionReplied;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * An agency's reply to a question about its return, unless it says that it holds no information.
 *
 * @param copied whether the agency's box in a report starts with it. After a full return, that is
 *     so only if the agency said that it holds more information.
 */
public record LaterReply(AgencyReturn sent, ReviewAnswer answer, boolean copied) {

  /**
   * Returns those about one return whose words the journal holds, in the order of the questions.
   */
  static Stream<LaterReply> about(AgencyReturn sent, String agencyName, Journal journal) {
    return journal
        .activeEntries(QuestionReplied.class)
        .sorted(Comparator.comparingLong(entry -> ((QuestionReplied) entry.event()).question()))
        .flatMap(entry -> of(sent, agencyName, entry).stream());
  }

  private static Optional<LaterReply> of(AgencyReturn sent, String agencyName, KnownEntry entry) {
    QuestionReplied reply = (QuestionReplied) entry.event();
    String key = QuestionReplied.textKey(reply.question());
    Value words = reply.answers().get(key);
    if (!reply.returnKey().equals(sent.key())
        || !reply.agency().equals(sent.agency())
        || !reply.holdsInformation().orElse(true)
        || words == null
        || words.displayText().isBlank()) {
      return Optional.empty();
    }
    Field question = Field.ofPersonal(key, "Later reply", FieldKind.NARRATIVE);
    return Optional.of(
        new LaterReply(
            sent,
            new ReviewAnswer(
                question, words, ReviewAnswer.Origin.AGENCY, agencyName, entry.sequence()),
            sent.isNil() || reply.holdsInformation().isPresent()));
  }
}
