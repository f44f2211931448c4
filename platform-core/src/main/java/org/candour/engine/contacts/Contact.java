package org.candour.engine.contacts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;

/**
 * A family member or practitioner whom a review may contact.
 *
 * @param description their relationship to the subject, or their role and organisation
 * @param listedAt the sequence number of the entry that put them on the list; 0 for a subject or
 *     child with whom nothing has been recorded yet
 * @param details their contact details by {@link ContactFields} id
 */
public record Contact(
    String id,
    String name,
    String description,
    long listedAt,
    boolean doNotContact,
    Map<String, Value> details) {

  public Contact {
    details = Map.copyOf(details);
  }

  public boolean isPractitioner() {
    return Contacts.isPractitioner(id);
  }

  /**
   * Whether steps are owed to them. A subject or a child may be an infant, so none is until their
   * contact details or a first step are recorded.
   */
  public boolean isIncluded() {
    return listedAt > 0;
  }

  /** Whether a reason was given for having no contact with them. Erasing it changes nothing. */
  public boolean isLeftOut() {
    return details.containsKey(ContactFields.LEFT_OUT);
  }

  public Optional<String> detail(String field) {
    return Optional.ofNullable(details.get(field))
        .filter(value -> !(value instanceof Value.Erased))
        .map(Value::displayText);
  }

  public List<Field> fields() {
    return isPractitioner() ? ContactFields.OF_PRACTITIONER : ContactFields.OF_FAMILY_MEMBER;
  }
}
