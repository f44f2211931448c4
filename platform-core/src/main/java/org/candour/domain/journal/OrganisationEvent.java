package org.candour.domain.journal;

import java.util.HashMap;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event in a partnership's journal about its directory of named organisations. */
public sealed interface OrganisationEvent extends JournalEvent {
  /**
   * An organisation was added, or its details were replaced. The mailbox and telephone number are
   * answers, because they can identify a person and must be erasable.
   */
  @Stored("organisation-recorded")
  record OrganisationRecorded(
      String organisation,
      String agency,
      String name,
      String location,
      boolean archived,
      Map<String, Value> answers)
      implements OrganisationEvent {
    /** The answer key for the team mailbox. */
    public static final String MAILBOX = "mailbox";

    /** The answer key for the telephone number. */
    public static final String TELEPHONE = "telephone";

    /** The answer keys for the name and location, which may be a childminder's own. */
    public static final String NAME = "organisation-name";

    public static final String LOCATION = "organisation-location";

    @Override
    public JournalEvent asStored() {
      Map<String, Value> all = new HashMap<>(answers);
      all.put(NAME, new Value.Text(name));
      if (!location.isEmpty()) {
        all.put(LOCATION, new Value.Text(location));
      }
      return new OrganisationRecorded(
          organisation, agency, "Organisation " + organisation, "", archived, all);
    }

    @Override
    public JournalEvent asRead() {
      return new OrganisationRecorded(
          organisation,
          agency,
          text(NAME, answers.containsKey(NAME) ? name + " (name erased)" : name),
          text(LOCATION, location),
          archived,
          answers);
    }

    private String text(String key, String otherwise) {
      return answers.getOrDefault(key, new Value.Nil()).open() instanceof Value.Text text
          ? text.text()
          : otherwise;
    }

    public OrganisationRecorded {
      answers = Map.copyOf(answers);
    }
  }
}
