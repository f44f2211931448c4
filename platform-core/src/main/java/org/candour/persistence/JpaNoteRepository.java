package org.candour.persistence;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.notes.NoteRepository;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.common.store.notes.OwnTaskItem;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.JpaNote;
import org.candour.persistence.sql.SqlNoteQueries;

/** The JPA repository for private notes. */
record JpaNoteRepository(JpaRowAccess rows, SqlNoteQueries queries) implements NoteRepository {

  @Override
  public List<OwnNoteRow> of(PartnershipId partnership, String subject, PersonId person) {
    return rows.list(
        "note.of",
        JpaNote.class,
        Parameters.in(partnership).and("subject", subject).and("person", person),
        JpaNote::row);
  }

  @Override
  public void put(PartnershipId partnership, OwnNoteRow note) {
    rows.executeUpdate(
        "note.delete",
        Parameters.in(partnership)
            .and("subject", note.subject())
            .and("person", note.person())
            .and("about", note.about()));
    if (note.content().length() > 0) {
      rows.insert(new JpaNote(partnership, note));
    }
  }

  @Override
  public List<OwnTaskItem> tasks(PartnershipId partnership, AccessScope scope, int maximum) {
    return queries.tasks(partnership, scope, maximum);
  }

  @Override
  public List<OwnNoteRow> everyonesTasks(PartnershipId partnership, LocalDate before) {
    return queries.everyonesTasks(partnership, before);
  }

  @Override
  public Optional<CaseWithTasks> withCase(
      PartnershipId partnership, String reference, PersonId person) {
    return queries.withCase(partnership, reference, person);
  }

  @Override
  public int deleteForLeavers(PartnershipId partnership, LocalDate day) {
    return queries.deleteForLeavers(partnership, day);
  }
}
