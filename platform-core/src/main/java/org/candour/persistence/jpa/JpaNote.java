package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/** A user's private note or task on a case. */
@Entity
@Table(name = "own_note")
@IdClass(JpaNote.Key.class)
@NamedQuery(
    name = "note.of",
    query =
        "select r from JpaNote r where r.partnership = :p and r.subject = :subject"
            + " and r.person = :person order by r.about")
@NamedQuery(
    name = "note.delete",
    query =
        "delete from JpaNote r where r.partnership = :p and r.subject = :subject"
            + " and r.person = :person and r.about = :about")
public class JpaNote {
  @Id String partnership;
  @Id String subject;
  @Id String person;
  @Id String about;

  @Column(name = "written_at")
  Instant writtenAt;

  ByteString content;

  @Column(name = "due_on")
  @Nullable LocalDate dueOn;

  boolean done;

  @SuppressWarnings("NullAway.Init")
  JpaNote() {}

  public JpaNote(PartnershipId partnership, OwnNoteRow row) {
    this.partnership = partnership.value();
    this.subject = row.subject();
    this.person = row.person().value();
    this.about = row.about();
    this.writtenAt = row.at();
    this.content = row.content();
    this.dueOn = row.by().orElse(null);
    this.done = row.done();
  }

  public OwnNoteRow row() {
    return new OwnNoteRow(
        subject, new PersonId(person), about, writtenAt, content, Optional.ofNullable(dueOn), done);
  }

  static class Key extends CompositeKey {
    private static final long serialVersionUID = 1L;
    String partnership = "";
    String subject = "";
    String person = "";
    String about = "";

    @Override
    List<Object> parts() {
      return List.of(partnership, subject, person, about);
    }
  }
}
