package org.candour.application.records.subjectaccess;

import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.FamilyFields;

/** Says what a question alone shows about whether its answer may be sent to a requester. */
final class QuestionTopics {
  private static final Set<Meaning> OF_SOMEONE =
      Set.of(
          Meaning.FAMILY,
          Meaning.NAME,
          Meaning.BIRTH,
          Meaning.DEATH,
          Meaning.ADDRESS,
          Meaning.REFERENCE,
          Meaning.SCHOOL);

  private static final Set<String> WARNINGS =
      Set.of(
          ContactFields.SAFETY_WARNING,
          ContactFields.LEFT_OUT,
          ContactFields.SUSPECTED,
          FamilyFields.DO_NOT_CONTACT,
          FamilyFields.HIDE_ADDRESS);

  private static final Set<String> WHEREABOUTS =
      Set.of(
          FamilyFields.ADDRESS,
          ContactFields.POSTAL_ADDRESS,
          ContactFields.TELEPHONE,
          ContactFields.EMAIL);

  private QuestionTopics() {}

  /** Whether one of the service's own details says where a person can be found. */
  static boolean locates(Field detail) {
    return WHEREABOUTS.contains(detail.id());
  }

  /** Whether one of the service's own family or contact details is a warning. */
  static boolean isWarning(Field detail) {
    return WARNINGS.contains(detail.id());
  }

  static Meaning meaningOf(Field field) {
    if (field.kind() == FieldKind.PERSON) {
      return Meaning.NAME;
    }
    return field.kind().is(field.meaning().shape()) ? field.meaning() : Meaning.UNKNOWN;
  }

  /**
   * Returns the topic of an answer to a policy's question.
   *
   * @param subject the subject among whose own facts it is recorded
   * @param where such as "entry 4"
   */
  static Optional<Topic> of(
      Field question, Optional<RecordedPerson> subject, boolean atReferral, String where) {
    Meaning meaning = meaningOf(question);
    if (meaning == Meaning.PRESENT_SAFETY) {
      return Optional.of(safety(question, where));
    }
    boolean ofUnknownSubject = subject.isEmpty() && meaning.needsFact() && !meaning.isShared();
    if (ofUnknownSubject
        || OF_SOMEONE.contains(meaning)
        || listsPeople(question)
        || (atReferral && question.isAmbiguous())) {
      return Optional.of(Topic.unattributed(question.id(), question.label()));
    }
    return subject.map(RecordedPerson::topic);
  }

  /** Returns the topic of an answer about how people are being kept safe. */
  static Topic safety(Field question, String where) {
    return Topic.warning(where.replace(' ', '-') + "-" + question.id(), question.label(), where);
  }

  private static boolean listsPeople(Field question) {
    return question.kind() == FieldKind.GROUP
        && question.parts().stream()
            .map(part -> meaningOf(part.field()))
            .anyMatch(meaning -> OF_SOMEONE.contains(meaning) || meaning.identifiesSubject());
  }
}
